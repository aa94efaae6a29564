"""Does the one job that stretch mode has for ceph-mgr, which the lab does not run.

usage: ceph-manager.py CONF

The monitors end the recovery of a site when it has lasted mon_stretch_recovery_min_wait, and the manager reports every placement
group active and with all its copies (OSDMonitor::try_end_recovery_stretch_mode). This asks the groups itself, and then tells the monitors.
"""

import json
import sys
import time

import rados

INTERVAL_S = 2
PATIENCE_S = "5"


def answer_of(code, answer, why):
    if code != 0:
        raise rados.Error(why)
    return json.loads(answer or "{}")


def ask(prefix, **arguments):
    return answer_of(*cluster.mon_command(json.dumps({"prefix": prefix, "format": "json", **arguments}), b""))


def is_whole(group):
    query = json.dumps({"prefix": "query", "pgid": group, "format": "json"})
    states = answer_of(*cluster.pg_command(group, query, b""))["state"].split("+")
    return "active" in states and "degraded" not in states


def connect():
    while True:
        try:
            patience = {"rados_mon_op_timeout": PATIENCE_S, "rados_osd_op_timeout": PATIENCE_S}
            cluster = rados.Rados(conffile=sys.argv[1], conf=patience)
            cluster.connect()
            return cluster
        except rados.Error:
            time.sleep(1)


cluster = connect()
least_wait_s = float(cluster.conf_get("mon_stretch_recovery_min_wait"))
began = None
while True:
    time.sleep(INTERVAL_S)
    try:
        osd_map = ask("osd dump")
        began = (began or time.monotonic()) if osd_map["stretch_mode"]["recovering_stretch_mode"] else None
        groups = (f"{pool['pool']}.{number:x}" for pool in osd_map["pools"] for number in range(pool["pg_num"]))
        if began and time.monotonic() - began > least_wait_s and all(map(is_whole, groups)):
            ask("osd force_healthy_stretch_mode", yes_i_really_mean_it=True)
    except rados.Error:
        # The monitors are electing, or a group has no primary. The next round asks again.
        pass
