"""An external node with a PN-counter: python3 pn_node.py http://127.0.0.1:8000 [PORT]"""
# The wire protocol is specified in docs/protocol.md.
import json, re, secrets, socket, struct, sys, threading, time, urllib.error, urllib.request

PULL, PUSH = 1, 2  # messages for the other counter type are skipped
DIGEST, DIGEST_ACK, REQUEST, DELTA, STATE, PRUNE, GRAFT = range(0x10, 0x17)
MAX_BODY, MAX_TOTAL, PAGE = 2**20, 2**62, 2000  # PAGE entries always fit in one body
ADDRESS = re.compile(rb"(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9._-]+):([1-9][0-9]{0,4})")

discovery = sys.argv[1]
server = socket.create_server(("127.0.0.1", int((sys.argv + [0])[2])), backlog=100)
me = "127.0.0.1:%d" % server.getsockname()[1]  # our listening address, sent in every frame
actor = (b"python", secrets.randbits(64))      # replica ID: name and incarnation
totals = {}                                    # actor -> (increments, decrements)
lanes = [0, 0]                                 # the fingerprint of totals
lock = threading.Lock()                        # guards totals and lanes

# --- Decoding. Malformed input raises ValueError, which closes the connection.

class Body:
    def __init__(self, data):
        self.data, self.at = data, 0
    def take(self, count):
        self.at += count
        if self.at > len(self.data):
            raise ValueError("truncated body")
        return self.data[self.at - count:self.at]
    def varint(self):  # seven bits per byte, least significant first
        number = 0
        for i in range(9):
            byte = self.take(1)[0]
            number |= (byte & 127) << 7 * i
            if byte < 128:
                if byte == 0 and i > 0:
                    break
                return number
        raise ValueError("overlong varint")
    def actor(self):
        name = self.take(self.take(1)[0])
        if not name.decode():  # decode() also rejects invalid UTF-8
            raise ValueError("a name is empty")
        return name, *struct.unpack(">Q", self.take(8))
    def actors(self, each):  # must be strictly ascending
        last = (b"", 0)
        for _ in range(self.varint()):
            a = self.actor()
            if a <= last:
                raise ValueError("replica IDs out of order")
            last = a
            yield a, each()
    def tally(self):
        both = self.varint(), self.varint()
        if max(both) > MAX_TOTAL or both == (0, 0):
            raise ValueError("a total is out of range")
        return both
    def entries(self):
        return dict(self.actors(self.tally))
    def end(self):
        if self.at < len(self.data):
            raise ValueError("trailing bytes after the last field")

def exactly(stream, count):
    data = stream.read(count)
    if len(data) < count:
        raise ValueError("connection closed mid-frame")
    return data

# --- Encoding

def varint(n):
    return bytes([n]) if n < 128 else bytes([n & 127 | 128]) + varint(n >> 7)

def named(a):
    return bytes([len(a[0])]) + a[0] + struct.pack(">Q", a[1])

def listed(some):
    return varint(len(some)) + b"".join(named(a) + varint(t[0]) + varint(t[1]) for a, t in some)

def told(some):  # splits the entries into STATE messages
    some = sorted(some.items())
    return [(STATE, listed(some[i:i + PAGE])) for i in range(0, len(some), PAGE)]

# --- The counter

def fingerprint(basis, a, tally):  # FNV-1a of the name, SplitMix64 of the numbers
    h = basis
    for byte in a[0]:
        h = (h ^ byte) * 0x100000001B3 % 2**64
    for word in (a[1], *tally):
        h = ((h ^ word) ^ (h ^ word) >> 30) * 0xBF58476D1CE4E5B9 % 2**64
        h = (h ^ h >> 27) * 0x94D049BB133111EB % 2**64
        h ^= h >> 31
    return h

def merge(entries):  # takes the maximum of each total, so it is idempotent
    changed = False
    for a, theirs in entries.items():
        ours = totals.get(a, (0, 0))
        both = max(ours[0], theirs[0]), max(ours[1], theirs[1])
        if both != ours:
            for i, basis in enumerate((0xCBF29CE484222325, 0x9E3779B97F4A7C15)):
                before = fingerprint(basis, a, ours) if a in totals else 0
                lanes[i] = (lanes[i] - before + fingerprint(basis, a, both)) % 2**64
            totals[a] = both
            changed = True
    return changed

def value():
    return sum(plus - minus for plus, minus in totals.values())

def summary():  # actor, value, version, fingerprint
    version = sum(plus + minus for plus, minus in totals.values())
    numbers = value().to_bytes(16, "big", signed=True) + version.to_bytes(16, "big")
    return named(actor) + numbers + struct.pack(">QQ", *lanes)

# --- Message handling. Replies are lists of (kind, body) pairs.

def heard(peer, kind, body):
    after = up_to = None
    if kind in (DIGEST, DIGEST_ACK):
        body.actor(), body.take(16)
        if body.take(16)[0] > 127:
            raise ValueError("a version is negative")
        theirs = struct.unpack(">QQ", body.take(16))
        body.end()
        with lock:
            if kind == DIGEST_ACK:
                return []
            if theirs == tuple(lanes):
                return [(DIGEST_ACK, summary())]
            return told(totals) + [(DIGEST, summary())]  # send our state, then compare again
    if kind in (PRUNE, GRAFT):  # ignored, as this node has no broadcast tree
        list(body.actors(lambda: None))
        body.end()
        return []
    if kind == REQUEST:
        flags = body.take(1)[0]
        after = body.actor() if flags & 1 else None
        up_to = body.actor() if flags & 2 else None
        if flags > 3 or after and up_to and after >= up_to:
            raise ValueError("invalid page bounds")
    inside = lambda a: (not after or a > after) and (not up_to or a <= up_to)
    entries = body.entries()
    body.end()
    if not all(map(inside, entries)):
        raise ValueError("entry outside the page bounds")
    with lock:
        if merge(entries):
            print("%d, received from %s" % (value(), peer), flush=True)
        if kind != REQUEST:
            return []
        lacking = {a: t for a, t in totals.items() if inside(a) and entries.get(a) != t}
    return told(lacking)

# --- Sockets

def send(peer, frames):  # opens a new connection each time
    host, port = peer.rsplit(":", 1)
    try:
        with socket.create_connection((host.strip("[]"), int(port)), timeout=2) as connection:
            for kind, body in frames:
                head = bytes([len(me)]) + me.encode() + struct.pack(">BI", kind, len(body))
                connection.sendall(head + body)
    except OSError:
        pass  # anti-entropy repairs lost messages

def read(connection):
    with connection, connection.makefile("rb") as stream:
        try:
            while length := stream.read(1):
                peer = exactly(stream, length[0])
                address = ADDRESS.fullmatch(peer)
                kind = exactly(stream, 1)[0]
                if not address or int(address[2]) > 65535:
                    raise ValueError("invalid sender address")
                if kind in (PULL, PUSH):
                    exactly(stream, 12)
                    continue
                size = struct.unpack(">I", exactly(stream, 4))[0]
                if not DIGEST <= kind <= GRAFT or size > MAX_BODY:
                    raise ValueError("invalid frame header")
                answers = heard(peer.decode(), kind, Body(exactly(stream, size)))
                if answers and peer.decode() != me:  # answering ourselves would only add load
                    send(peer.decode(), answers)
        except (ValueError, OSError):
            pass  # the next frame boundary is unknown, so close the connection

def listen():
    while True:
        connection = server.accept()[0]
        threading.Thread(target=read, args=[connection], daemon=True).start()

def ask(path, body=None):  # calls the discovery server
    data = json.dumps(body).encode() if body else None
    with urllib.request.urlopen(discovery + path, data, timeout=2) as answer:
        return json.load(answer)

merge({actor: (1, 0)})  # increment once; anti-entropy spreads the update
threading.Thread(target=listen, daemon=True).start()
peers = []
while True:
    try:
        try:
            ask("/heartbeat", {"addr": me})
        except urllib.error.HTTPError:  # 404: not registered, or the registration expired
            ask("/register", {"addr": me})
        peers = [peer["addr"] for peer in ask("/peers") if peer["addr"] != me]
    except OSError as problem:
        print("discovery failed: %s" % problem, flush=True)  # keep the known peers
    with lock:
        question = [(DIGEST, summary())]
    for peer in peers:
        send(peer, question)
    time.sleep(1)
