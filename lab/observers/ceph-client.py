"""Writes to a Ceph pool as a guest's disk would, and prints whenever writes block or go on, and which OSDs are up.

usage: ceph-client.py CONF POOL OBJECTS

Twice a second the next object gets a sector. Writes are blocked from the moment at which one was sent that is still
unanswered after two seconds, until no such write is left. The OSDs of a site that stretch mode has given up count as up only
when it has recovered from that, because until then they cannot take over from the others.
"""

import itertools
import json
import sys
import threading
import time

import rados

INTERVAL_S = 0.5
BLOCKED_S = 2
BLOCK = bytes(512)
NO_BUCKET = 0x7FFFFFFF

conf, pool, count = sys.argv[1], sys.argv[2], int(sys.argv[3])
osds_up = []


def connect():
    while True:
        try:
            cluster = rados.Rados(conffile=conf)
            cluster.connect()
            return cluster
        except rados.Error:
            time.sleep(1)


def follow_osds(cluster):
    global osds_up

    def ask(prefix):
        code, answer, _ = cluster.mon_command(json.dumps({"prefix": prefix, "format": "json"}), b"")
        return json.loads(answer) if code == 0 else {}

    osd_map = {}
    while True:
        if ask("osd stat").get("epoch") != osd_map.get("epoch"):
            osd_map = ask("osd dump")
            up = [osd["osd"] for osd in osd_map.get("osds", []) if osd["up"]]
            for site in {entry["peering_crush_bucket_mandatory_member"] for entry in osd_map.get("pools", [])} - {NO_BUCKET}:
                children = {node["id"]: node.get("children", []) for node in ask("osd tree").get("nodes", [])}
                up = [osd for host in children.get(site, []) for osd in children[host] if osd in up]
            osds_up = sorted(up)
        time.sleep(1)


def write_until_error(context):
    """Yields since when writes are blocked, or None."""
    unanswered = {}
    has_written = False
    for name in itertools.cycle([f"disk-{number}" for number in range(count)]):
        if name not in unanswered:
            unanswered[name] = (context.aio_write_full(name, BLOCK), time.monotonic())
        time.sleep(INTERVAL_S)
        for other, (completion, _) in list(unanswered.items()):
            if completion.is_complete():
                if completion.get_return_value() < 0:
                    return
                has_written = True
                del unanswered[other]
        age_s = time.monotonic() - min((sent for _, sent in unanswered.values()), default=time.monotonic())
        if has_written:
            yield time.time() - age_s if age_s > BLOCKED_S else None


def states(cluster):
    while True:
        try:
            yield from write_until_error(cluster.open_ioctx(pool))
        except rados.Error:
            # The pool is not made yet, or is being made again.
            time.sleep(INTERVAL_S)
        yield time.time()


cluster = connect()
threading.Thread(target=follow_osds, args=(cluster,), daemon=True).start()
last = None
for blocked_since in states(cluster):
    now = {"blocked": True, "up": []} if blocked_since else {"blocked": False, "up": osds_up}
    if now != last:
        print(json.dumps({**now, "unixMs": 1000 * (blocked_since or time.time())}), flush=True)
        last = now
