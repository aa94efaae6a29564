"""What an administrator does for the lab's OSDs. It asks the monitors directly: each `ceph` command takes a second to start.

usage: ceph-admin.py CONF osds UUID...      registers them as osd.0, osd.1, ...
       ceph-admin.py CONF pool NAME OSDS [RULE]
                                            waits a while for so many OSDs, and makes the pool anew with the defaults of CONF;
                                            with a rule, only in stretch mode
       ceph-admin.py CONF stretch OSDS RULE RULE_TEXT TIEBREAKER "MONITOR TYPE=SITE"...
                                            waits likewise, adds the rule, places the monitors and enables stretch mode;
                                            a second call does what the first has left
       ceph-admin.py CONF noout set|unset HOST
"""

import json
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import rados

PATIENCE_S = 30

conf, verb, *words = sys.argv[1:]
cluster = rados.Rados(conffile=conf, conf={"client_mount_timeout": str(PATIENCE_S)})
cluster.connect()


def ask(prefix, data=b"", **arguments):
    code, answer, why = cluster.mon_command(json.dumps({"prefix": prefix, "format": "json", **arguments}), data)
    if code != 0:
        sys.exit(f"{prefix}: {why}")
    return answer


def await_osds(count):
    end = time.monotonic() + PATIENCE_S
    while json.loads(ask("osd stat"))["num_up_osds"] < count and time.monotonic() < end:
        time.sleep(0.25)


def insist(is_done, prefix, **arguments):
    """The monitors confirm a change of their own map before they commit it, and an election in between loses it."""
    end = time.monotonic() + PATIENCE_S
    why = ""
    while not is_done():
        if time.monotonic() > end:
            sys.exit(f"{prefix}: {why or 'it had no effect'}")
        _, _, why = cluster.mon_command(json.dumps({"prefix": prefix, **arguments}), b"")
        time.sleep(0.5)


def has_location(name):
    return any(mon["name"] == name and mon["crush_location"] != "{}" for mon in json.loads(ask("mon dump"))["mons"])


def is_stretched():
    osds, monitors = json.loads(ask("osd dump")), json.loads(ask("mon dump"))
    return osds["stretch_mode"]["stretch_mode_enabled"] and monitors["stretch_mode"]


def add_rule(text):
    with tempfile.TemporaryDirectory() as folder:
        compiled, source = Path(folder, "crush.bin"), Path(folder, "crush.txt")
        compiled.write_bytes(ask("osd getcrushmap"))
        subprocess.run(["crushtool", "-d", compiled, "-o", source], check=True)
        source.write_text(f"{source.read_text()}{text}\n")
        subprocess.run(["crushtool", "-c", source, "-o", compiled], check=True)
        ask("osd setcrushmap", compiled.read_bytes())


if verb == "osds":
    # The monitors commit once a second, so all are asked for at once.
    with ThreadPoolExecutor(len(words)) as threads:
        list(threads.map(lambda osd: ask("osd new", id=osd[0], uuid=osd[1]), enumerate(words)))
elif verb == "noout":
    ask(f"osd {words[0]}-group", flags="noout", who=words[1:])
elif verb == "stretch":
    count, rule, rule_text, tiebreaker, *monitors = words
    locations = dict(monitor.split(" ", 1) for monitor in monitors)
    for name, location in locations.items():
        insist(lambda: has_location(name), "mon set_location", name=name, args=[location])
    await_osds(int(count))
    if rule not in json.loads(ask("osd crush rule ls")):
        add_rule(rule_text)
    site_type = locations[tiebreaker].split("=")[0]
    insist(is_stretched, "mon enable_stretch_mode", tiebreaker_mon=tiebreaker, new_crush_rule=rule, dividing_bucket=site_type)
else:
    name, count, *rule = words
    await_osds(int(count))
    if rule and not is_stretched():
        sys.exit("stretch mode is not enabled")
    ask("osd pool rm", pool=name, pool2=name, yes_i_really_really_mean_it=True)
    ask("osd pool create", pool=name, **({"rule": rule[0]} if rule else {}))
