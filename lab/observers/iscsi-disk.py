"""Writes to a block of a shared disk twice a second, and prints what comes of it whenever that changes.

Arguments: the offset of the block that is this server's own, and the disk as a file, once for each path to it. The disk appears
when the server has logged in. A write stands still for as long as its path does, so each path has a thread that writes, and the main
one watches them. The disk is as good as its best path.
"""

import json
import mmap
import os
import sys
import threading
import time

OFFSET, FILES = int(sys.argv[1]), sys.argv[2:]
BLOCK_BYTES = 4096
INTERVAL_S = 0.5
# A write that takes longer than this counts as held up.
PATIENCE_S = 2


class Path:
    def __init__(self, file):
        self.file = file
        self.result = "blocked"
        # When the write began that has not come back; None: none is under way.
        self.began_s = None
        threading.Thread(target=self.keep_writing, daemon=True).start()

    def write_block(self):
        """Past the page cache, as a lease is written: what has come back is on the target."""
        # O_DIRECT wants memory that is aligned to blocks, which an anonymous map is.
        with mmap.mmap(-1, BLOCK_BYTES) as block:
            block.write(f"{os.uname().nodename} {time.time()}".encode().ljust(BLOCK_BYTES, b"\0"))
            file = os.open(self.file, os.O_WRONLY | os.O_DIRECT)
            try:
                os.pwrite(file, block, OFFSET)
            finally:
                os.close(file)

    def keep_writing(self):
        was_there = False
        while True:
            # Over NFS the question for the size stands still too.
            self.began_s = time.monotonic()
            try:
                # Before the login an empty file stands where the disk will be.
                if os.stat(self.file).st_size > OFFSET:
                    self.write_block()
                    was_there = True
                    self.result = "available"
                else:
                    self.result = "blocked"
            except OSError:
                self.result = "failed" if was_there else "blocked"
            self.began_s = None
            time.sleep(INTERVAL_S)

    def state(self):
        since_s = self.began_s
        held_up = since_s is not None and time.monotonic() - since_s > PATIENCE_S
        return "blocked" if held_up else self.result


paths = [Path(file) for file in FILES]
last = None
while True:
    states = [path.state() for path in paths]
    if states != last:
        best = next(one for one in ("available", "blocked", "failed") if one in states)
        # A stall begins with the write on the last path that worked.
        began = [path.began_s for path in paths if path.result == "available"]
        waited_s = time.monotonic() - max(filter(None, began), default=time.monotonic()) if best == "blocked" else 0
        print(json.dumps({"state": best, "paths": states, "unixMs": 1000 * (time.time() - waited_s)}), flush=True)
        last = states
    time.sleep(0.2)
