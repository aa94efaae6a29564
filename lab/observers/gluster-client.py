"""Writes to a mounted Gluster volume twice a second, and prints what comes of it whenever that changes.

Arguments: the volume, its mount point, the number of its bricks. Which bricks are connected is the client's own word, in
the directory .meta of the mount.

Each client writes a file of its own, as a guest does, and one that all share, in which a split brain shows. Only errors count
in the shared file: a client that falls silent keeps its lock on it for about 40 s, and no other node's guest waits for that.
An error in the client's own file is "failed", as a guest would have got it too. One in the shared file is only "blocked".
Whatever touches the mount can stand still, so each file has a thread, another one asks for the connections, and the main
one watches them.
"""

import errno
import json
import os
import re
import subprocess
import sys
import threading
import time

VOLUME, MOUNT, BRICKS = sys.argv[1], sys.argv[2], int(sys.argv[3])
INTERVAL_S = 0.5
# A write that takes longer than this counts as held up.
PATIENCE_S = 2
# After this long with a file in split brain the writer goes on with another.
NEW_FILE_S = 5

bricks = []


def newest(prefix):
    numbers = [re.fullmatch(re.escape(prefix) + r"-(\d+)", name) for name in os.listdir(MOUNT)]
    return max([int(match.group(1)) for match in numbers if match] or [0])


def write(path):
    with open(path, "a+", encoding="ascii") as file:
        file.write(f"{os.uname().nodename} {time.time()}\n")
        file.flush()
        os.fsync(file.fileno())
        file.seek(0)
        file.read()


def is_split():
    """Gluster's own list of files whose copies contradict each other."""
    command = ["gluster", "--mode=script", "volume", "heal", VOLUME, "info", "split-brain"]
    try:
        answer = subprocess.run(command, capture_output=True, text=True, timeout=20, check=False)
    except subprocess.TimeoutExpired:
        return False
    counts = re.findall(r"in split-brain: (\d+)", answer.stdout)
    return any(int(count) > 0 for count in counts)


class Writer:
    """Appends to the newest of the files whose names begin with the prefix."""

    def __init__(self, prefix, is_shared):
        self.prefix, self.is_shared = prefix, is_shared
        self.number = None
        self.result = "blocked"
        self.began_s = time.monotonic()
        self.has_error = False
        self.has_written = False
        threading.Thread(target=self.keep_writing, daemon=True).start()

    def keep_writing(self):
        while True:
            self.began_s, self.has_error = time.monotonic(), False
            self.write_once()
            time.sleep(INTERVAL_S)

    def write_once(self):
        try:
            if self.is_shared or self.number is None:
                self.number = max(self.number or 0, newest(self.prefix))
            write(f"{MOUNT}/{self.prefix}-{self.number}")
            self.result, self.has_written = "available", True
        except OSError as error:
            self.has_error = True
            if error.errno == errno.EIO and is_split():
                self.result = "split-brain"
                time.sleep(NEW_FILE_S)
                self.number = (self.number or 0) + 1
            else:
                # No guest can have started on a mount that has never worked.
                self.result = "failed" if self.has_written else "blocked"

    def waited_s(self):
        return time.monotonic() - self.began_s

    def keeps_failing(self):
        """An old error no longer counts once the next write only waits."""
        return self.result in ("blocked", "failed") and (self.has_error or self.waited_s() <= PATIENCE_S)


def connected(brick):
    path = f"{MOUNT}/.meta/graphs/active/{VOLUME}-client-{brick}/private"
    try:
        with open(path, encoding="ascii") as file:
            return "connected = 1" in file.read()
    except OSError:
        return False


def keep_asking():
    global bricks
    while True:
        bricks = [brick for brick in range(BRICKS) if connected(brick)]
        time.sleep(INTERVAL_S / 2)


own = Writer(f"guest-on-{os.uname().nodename}", is_shared=False)
shared = Writer("ringproof", is_shared=True)
threading.Thread(target=keep_asking, daemon=True).start()
last = None
while True:
    state, waited_s = own.result, own.waited_s()
    is_held_up = state == "available" and waited_s > PATIENCE_S
    if shared.result == "split-brain":
        state, is_held_up = "split-brain", False
    elif is_held_up or (state == "available" and shared.keeps_failing()):
        state = "blocked"
    now = {"state": state, "bricks": bricks}
    if now != last:
        # A stall begins with the write that waits.
        is_stall = is_held_up and last is not None and last["state"] == "available"
        print(json.dumps({**now, "unixMs": 1000 * (time.time() - (waited_s if is_stall else 0))}), flush=True)
        last = now
    time.sleep(0.2)
