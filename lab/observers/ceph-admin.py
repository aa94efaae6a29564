"""What an administrator does for the lab's OSDs. It asks the monitors directly: each `ceph` command takes a second to start.

usage: ceph-admin.py CONF osds UUID...      registers them as osd.0, osd.1, ...
       ceph-admin.py CONF pool NAME OSDS    waits a while for so many OSDs, and makes the pool anew with the defaults of CONF
       ceph-admin.py CONF noout set|unset HOST
"""

import json
import sys
import time
from concurrent.futures import ThreadPoolExecutor

import rados

PATIENCE_S = 30

conf, verb, *words = sys.argv[1:]
cluster = rados.Rados(conffile=conf, conf={"client_mount_timeout": str(PATIENCE_S)})
cluster.connect()


def ask(prefix, **arguments):
    code, answer, why = cluster.mon_command(json.dumps({"prefix": prefix, "format": "json", **arguments}), b"")
    if code != 0:
        sys.exit(f"{prefix}: {why}")
    return answer


if verb == "osds":
    # The monitors commit once a second, so all are asked for at once.
    with ThreadPoolExecutor(len(words)) as threads:
        list(threads.map(lambda osd: ask("osd new", id=osd[0], uuid=osd[1]), enumerate(words)))
elif verb == "noout":
    ask(f"osd {words[0]}-group", flags="noout", who=words[1:])
else:
    name, count = words[0], int(words[1])
    end = time.monotonic() + PATIENCE_S
    while json.loads(ask("osd stat"))["num_up_osds"] < count and time.monotonic() < end:
        time.sleep(0.25)
    ask("osd pool rm", pool=name, pool2=name, yes_i_really_really_mean_it=True)
    ask("osd pool create", pool=name)
