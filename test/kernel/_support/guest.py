#!/usr/bin/python3
"""The first process of the virtual machine: builds each case in network namespaces, and prints what arrives.

Servers are set up by ifupdown2 from their exported file, switches by the commands in the case. The clock is virtual,
so waiting costs nothing and a busy host changes no answer.
"""
import ctypes
import fcntl
import glob
import importlib
import json
import os
import shlex
import shutil
import socket
import struct
import subprocess
import sys
import time
import traceback

IFUPDOWN2 = '/usr/share/ifupdown2'
IFUPDOWN2_CONF = '/etc/network/ifupdown2/ifupdown2.conf'
CLONE_NEWNET, CLONE_NEWNS = 0x40000000, 0x20000
SIOCGIFFLAGS, SIOCSIFFLAGS, IFF_UP, IFF_NOARP = 0x8913, 0x8914, 0x1, 0x80
IP_MTU_DISCOVER, IP_PMTUDISC_PROBE, ETH_P_ALL = 10, 3, 3
IP_AND_UDP_HEADER = 28
PORT = 5405
# Bonds that take turns or balance need several packets to show every NIC.
COPIES = 2

libc = ctypes.CDLL(None, use_errno=True)


def call(name, *args):
    if getattr(libc, name)(*args) != 0:
        raise OSError(ctypes.get_errno(), name)


def mount(kind, path):
    call('mount', kind.encode(), path.encode(), kind.encode(), 0, None)


def batch(program, lines):
    if lines:
        subprocess.run([program, '-batch', '-'], input='\n'.join(lines) + '\n', text=True, check=True)


class Device:
    def __init__(self):
        call('unshare', CLONE_NEWNET)
        for scope in ('all', 'default'):
            with open(f'/proc/sys/net/ipv6/conf/{scope}/disable_ipv6', 'w') as file:
                file.write('1')
        self.namespace = os.open('/proc/self/ns/net', os.O_RDONLY)
        self.path = f'/proc/1/fd/{self.namespace}'
        self.control = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.sockets = [self.control]

    def enter(self):
        call('setns', self.namespace, CLONE_NEWNET)

    def set_flag(self, interface, flag, is_set):
        request = fcntl.ioctl(self.control, SIOCGIFFLAGS, struct.pack('16sH22x', interface.encode(), 0))
        flags = struct.unpack('16sH22x', request)[1]
        flags = flags | flag if is_set else flags & ~flag
        fcntl.ioctl(self.control, SIOCSIFFLAGS, struct.pack('16sH22x', interface.encode(), flags))

    def forget_neighbours(self, interface):
        self.set_flag(interface, IFF_NOARP, True)
        self.set_flag(interface, IFF_NOARP, False)

    def listen(self):
        self.enter()
        self.udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
        self.udp.setsockopt(socket.IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_PROBE)
        self.udp.bind(('', PORT))
        self.tap = socket.socket(socket.AF_PACKET, socket.SOCK_RAW | socket.SOCK_NONBLOCK, socket.htons(ETH_P_ALL))
        self.sockets += [self.udp, self.tap]

    def close(self):
        for one in self.sockets:
            one.close()
        os.close(self.namespace)


def ifup(device, server):
    """Runs `ifup -a` in a child, which has ifupdown2's modules already. Returns its complaints."""
    device.enter()
    for setting, value in server['sysctl'].items():
        with open('/proc/sys/' + setting.replace('.', '/'), 'w') as file:
            file.write(value)
    shutil.copy('/ifupdown2.conf', IFUPDOWN2_CONF)
    for script in server['ifupdown2Edits']:
        subprocess.run(['busybox', *shlex.split(script, comments=True)], check=True)
    with open('/etc/network/interfaces', 'w') as file:
        file.write(server['interfaces'])
    child = os.fork()
    if child == 0:
        try:
            log = os.open('/tmp/ifup.log', os.O_WRONLY | os.O_CREAT | os.O_TRUNC)
            os.dup2(log, 1)
            os.dup2(log, 2)
            call('unshare', CLONE_NEWNS)
            mount('sysfs', '/sys')
            for folder in ('/run/network', '/var/tmp'):
                mount('tmpfs', folder)
            sys.argv = ['ifup', '-a']
            ifupdown2.main()
        except BaseException:
            traceback.print_exc()
        os._exit(0)
    os.waitpid(child, 0)
    with open('/tmp/ifup.log') as file:
        return file.read().splitlines()


def received(one):
    while True:
        try:
            yield one.recvfrom(128)
        except BlockingIOError:
            return


def probe(devices, case, ask):
    """The largest packet that arrives every time, and the NICs that small ones leave and arrive by."""
    sender, receiver = devices[ask['from']], devices[ask['to']]
    for name, server in case['servers'].items():
        for interface in server['addressed']:
            try:
                devices[name].forget_neighbours(interface)
            except OSError:
                pass  # ifupdown2 did not create it.

    def send(size):
        for one in (sender.tap, receiver.tap, receiver.udp):
            list(received(one))
        try:
            for _ in range(COPIES):
                sender.udp.sendto(b'probe'.ljust(size - IP_AND_UDP_HEADER), (ask['address'], PORT))
        except OSError:
            return False
        time.sleep(0.02)
        return len(list(received(receiver.udp))) >= COPIES

    def nics(name, is_outgoing):
        seen = {
            where[0]
            for data, where in received(devices[name].tap)
            if b'probe' in data and (where[2] == socket.PACKET_OUTGOING) == is_outgoing
        }
        return sorted(seen & set(case['servers'][name]['nics']))

    small, *larger = case['sizes']
    if not send(small):
        return None
    answer = {'out': nics(ask['from'], True), 'in': nics(ask['to'], False), 'mtu': small}
    for size in larger:
        if not send(size):
            break
        answer['mtu'] = size
    return answer


def run(case):
    devices = {name: Device() for name in [*case['servers'], *case['switches']]}
    for name, switch in case['switches'].items():
        devices[name].enter()
        pairs = [
            f"link add {cable['port']} type veth peer name {cable['farPort']} netns {devices[cable['far']].path}"
            for cable in case['cables'].values()
            if cable['switch'] == name
        ]
        batch('ip', pairs + switch['ip'])
        batch('bridge', switch['bridge'])
    warnings = [line for name, server in case['servers'].items() for line in ifup(devices[name], server)]
    for name in case['servers']:
        devices[name].listen()

    def plug(cables, is_in):
        for name in cables:
            cable = case['cables'][name]
            devices[cable['switch']].set_flag(cable['port'], IFF_UP, is_in)
        if cables:
            time.sleep(case['settleSeconds'])

    time.sleep(case['startSeconds'])
    states = {}
    for step in case['steps']:
        plug(step.get('pull', []), False)
        plug(step.get('plug', []), True)
        if 'record' in step:
            states[step['record']] = [probe(devices, case, ask) for ask in case['asks']]
    for device in devices.values():
        device.close()
    return {'name': case['name'], 'warnings': warnings, 'states': states}


try:
    mount('proc', '/proc')
    mount('sysfs', '/sys')
    mount('devtmpfs', '/dev')
    os.environ['PATH'] = '/usr/sbin:/usr/bin'
    for module in sorted(glob.glob('/modules/*')):
        subprocess.run(['busybox', 'insmod', module], check=True)
    shutil.copy(IFUPDOWN2_CONF, '/ifupdown2.conf')
    sys.path[1:1] = [IFUPDOWN2, IFUPDOWN2 + '/addons', os.path.dirname(IFUPDOWN2)]
    import ifupdown2.__main__ as ifupdown2

    addons = [os.path.basename(path)[:-3] for path in glob.glob(IFUPDOWN2 + '/addons/[a-z]*.py')]
    for module in ['ifupdown2.ifupdown.main', *addons]:
        importlib.import_module(module)
    with open('/cases.json') as cases:
        for each in json.load(cases):
            print('ANSWER', json.dumps(run(each)), flush=True)
except BaseException:
    traceback.print_exc()
sys.stdout.flush()
os.execvp('busybox', ['busybox', 'poweroff', '-f'])
