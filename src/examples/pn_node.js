// An external node with a PN-counter: node pn_node.js http://127.0.0.1:8000 [PORT]
// It needs Node.js 26 or newer. The wire protocol is specified in docs/protocol.md.
'use strict'
const net = require('node:net')
const { randomBytes } = require('node:crypto')

const PULL = 0x01, PUSH = 0x02 // messages for the other counter type are skipped
const DIGEST = 0x10, DIGEST_ACK = 0x11, REQUEST = 0x12, DELTA = 0x13, STATE = 0x14, GRAFT = 0x16
const MAX_BODY = 1 << 20, MAX_TOTAL = 1n << 62n
const PAGE = 2000 // entries per message; fits even with the longest names
const ADDRESS = /^(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9._-]+):([1-9][0-9]{0,4})$/
const BASES = [0xcbf29ce484222325n, 0x9e3779b97f4a7c15n]

const [discovery, port = '0'] = process.argv.slice(2)
const u64 = (n) => BigInt.asUintN(64, n)
const totals = new Map() // actor -> [increments, decrements]
let lanes = [0n, 0n] // the fingerprint of totals
let me // our listening address, sent in every frame

// --- An actor (replica ID) is a name and an incarnation, encoded as a string that sorts in wire order.
// --- Each name byte is increased by one so that the 0 terminator sorts first.

function actorOf (name, incarnation) {
  let text = ''
  for (const byte of name) text += String.fromCharCode(byte + 1)
  return text + '\0' + incarnation.toString(16).padStart(16, '0')
}

function partsOf (actor) {
  const [name, incarnation] = actor.split('\0')
  return [Buffer.from(Array.from(name, (c) => c.charCodeAt(0) - 1)), BigInt('0x' + incarnation)]
}

const self = actorOf(Buffer.from('javascript'), randomBytes(8).readBigUInt64BE())

// --- Decoding. Malformed input throws, which closes the connection.

class Body {
  constructor (bytes) { this.bytes = bytes; this.at = 0 }
  take (count) {
    if (this.at + count > this.bytes.length) throw new Error('truncated body')
    this.at += count
    return this.bytes.subarray(this.at - count, this.at)
  }
  u64 () { return this.take(8).readBigUInt64BE() }
  varint () { // seven bits per byte, least significant first
    let number = 0n
    for (let i = 0n; i < 9n; i++) {
      const byte = this.take(1)[0]
      number |= BigInt(byte & 127) << (7n * i)
      if (byte === 0 && i > 0n) break
      if (byte < 128) return number
    }
    throw new Error('overlong varint')
  }
  actor () {
    const name = this.take(this.take(1)[0])
    if (name.length === 0) throw new Error('a name is empty')
    new TextDecoder('utf-8', { fatal: true }).decode(name)
    return actorOf(name, this.u64())
  }
  actors (each) { // must be strictly ascending
    const found = new Map()
    let last = ''
    for (let left = this.varint(); left > 0n; left--) {
      const actor = this.actor()
      if (actor <= last) throw new Error('replica IDs out of order')
      found.set(actor, each())
      last = actor
    }
    return found
  }
  tally () {
    const both = [this.varint(), this.varint()]
    if (both[0] > MAX_TOTAL || both[1] > MAX_TOTAL || both[0] + both[1] === 0n) {
      throw new Error('a total is out of range')
    }
    return both
  }
  end () { if (this.at < this.bytes.length) throw new Error('trailing bytes after the last field') }
}

// --- Encoding

function varint (n) {
  const bytes = []
  for (; n > 127n; n >>= 7n) bytes.push(Number(n & 127n) | 128)
  return Buffer.from([...bytes, Number(n)])
}

function words (...numbers) {
  const bytes = Buffer.alloc(8 * numbers.length)
  numbers.forEach((n, i) => bytes.writeBigUInt64BE(u64(n), 8 * i))
  return bytes
}

function named (actor) {
  const [name, incarnation] = partsOf(actor)
  return Buffer.concat([Buffer.from([name.length]), name, words(incarnation)])
}

function listed (entries) {
  const parts = entries.flatMap(([actor, [plus, minus]]) => [named(actor), varint(plus), varint(minus)])
  return Buffer.concat([varint(BigInt(entries.length)), ...parts])
}

function told (entries) { // splits the entries into STATE messages
  entries.sort(([a], [b]) => (a < b ? -1 : 1))
  const frames = []
  for (let i = 0; i < entries.length; i += PAGE) frames.push([STATE, listed(entries.slice(i, i + PAGE))])
  return frames
}

// --- The counter

function fingerprint (basis, actor, tally) { // FNV-1a of the name, SplitMix64 of the numbers
  const [name, incarnation] = partsOf(actor)
  let h = basis
  for (const byte of name) h = u64((h ^ BigInt(byte)) * 0x100000001b3n)
  for (const word of [incarnation, ...tally]) {
    h ^= word
    h = u64((h ^ (h >> 30n)) * 0xbf58476d1ce4e5b9n)
    h = u64((h ^ (h >> 27n)) * 0x94d049bb133111ebn)
    h ^= h >> 31n
  }
  return h
}

function merge (entries) { // takes the maximum of each total, so it is idempotent
  let isNews = false
  for (const [actor, theirs] of entries) {
    const ours = totals.get(actor)
    const both = theirs.map((n, i) => (ours && ours[i] > n ? ours[i] : n))
    if (ours && both[0] === ours[0] && both[1] === ours[1]) continue
    lanes = lanes.map((lane, i) => u64(lane + fingerprint(BASES[i], actor, both) -
      (ours ? fingerprint(BASES[i], actor, ours) : 0n)))
    totals.set(actor, both)
    isNews = true
  }
  return isNews
}

function sum (each) {
  let all = 0n
  for (const [plus, minus] of totals.values()) all += each(plus, minus)
  return all
}

const value = () => sum((plus, minus) => plus - minus)

function summary () { // actor, value, version, fingerprint
  const version = sum((plus, minus) => plus + minus)
  return Buffer.concat([named(self), words(value() >> 64n, value(), version >> 64n, version, ...lanes)])
}

// --- Message handling. Replies are lists of [kind, body] pairs.

function heard (peer, kind, body) {
  if (kind === DIGEST || kind === DIGEST_ACK) {
    body.actor()
    body.take(16)
    if (body.take(16)[0] > 127) throw new Error('a version is negative')
    const isEqual = body.u64() === lanes[0] & body.u64() === lanes[1] // both have to be read
    body.end()
    if (kind === DIGEST_ACK) return []
    if (isEqual) return [[DIGEST_ACK, summary()]]
    return [...told([...totals]), [DIGEST, summary()]] // send our state, then compare again
  }
  if (kind !== REQUEST && kind !== DELTA && kind !== STATE) { // PRUNE and GRAFT are ignored
    body.actors(() => null)
    body.end()
    return []
  }
  const flags = kind === REQUEST ? body.take(1)[0] : 0
  const after = flags & 1 ? body.actor() : ''
  const upTo = flags & 2 ? body.actor() : '\uffff'
  const isInside = (actor) => after < actor && actor <= upTo
  const entries = body.actors(() => body.tally())
  body.end()
  if (flags > 3 || after >= upTo || ![...entries.keys()].every(isInside)) {
    throw new Error('invalid page bounds')
  }
  if (merge(entries)) console.log(`${value()}, received from ${peer}`)
  if (kind !== REQUEST) return []
  const lacking = [...totals].filter(([actor, [plus, minus]]) => {
    const theirs = entries.get(actor)
    return isInside(actor) && !(theirs && theirs[0] === plus && theirs[1] === minus)
  })
  return told(lacking)
}

// --- Sockets

function send (peer, frames) { // opens a new connection each time
  const [, host, port] = ADDRESS.exec(peer)
  const socket = net.connect(Number(port), host.replace(/[[\]]/g, ''))
  socket.on('error', () => {}) // anti-entropy repairs lost messages
  socket.setTimeout(2000, () => socket.destroy())
  for (const [kind, body] of frames) {
    const size = Buffer.alloc(4)
    size.writeUInt32BE(body.length)
    socket.write(Buffer.concat([Buffer.from([me.length]), Buffer.from(me), Buffer.from([kind]), size, body]))
  }
  socket.end()
}

function next (bytes) { // handles the first frame; returns its length, or 0 if incomplete
  const kindAt = 1 + bytes[0]
  if (bytes.length <= kindAt) return 0
  const peer = bytes.toString('latin1', 1, kindAt)
  const kind = bytes[kindAt]
  const address = ADDRESS.exec(peer)
  if (!address || Number(address[2]) > 65535) throw new Error('invalid sender address')
  if (kind === PULL || kind === PUSH) return bytes.length < kindAt + 13 ? 0 : kindAt + 13
  if (kind < DIGEST || kind > GRAFT) throw new Error('invalid frame header')
  if (bytes.length < kindAt + 5) return 0
  const size = bytes.readUInt32BE(kindAt + 1)
  if (size > MAX_BODY) throw new Error('the body is too long')
  const end = kindAt + 5 + size
  if (bytes.length < end) return 0
  const answers = heard(peer, kind, new Body(bytes.subarray(kindAt + 5, end)))
  if (answers.length) send(peer, answers)
  return end
}

const server = net.createServer((socket) => {
  let bytes = Buffer.alloc(0)
  socket.on('error', () => {})
  socket.on('data', (more) => {
    bytes = Buffer.concat([bytes, more])
    try {
      for (let end = 1; end > 0 && bytes.length > 0; bytes = bytes.subarray(end)) end = next(bytes)
    } catch { // the next frame boundary is unknown, so close the connection
      socket.destroy()
    }
  })
})

async function ask (path, body) { // calls the discovery server
  const options = body && { method: 'POST', body, headers: { 'Content-Type': 'application/json' } }
  const answer = await fetch(discovery + path, { ...options, signal: AbortSignal.timeout(2000) })
  return answer.ok ? answer.json() : null
}

let peers = []

async function round () {
  try {
    const body = JSON.stringify({ addr: me })
    if (!await ask('/heartbeat', body)) await ask('/register', body) // not registered, or the registration expired
    peers = (await ask('/peers')).map((peer) => peer.addr).filter((addr) => addr !== me)
  } catch (problem) {
    console.log(`discovery failed: ${problem.message}`) // keep the known peers
  }
  for (const peer of peers) send(peer, [[DIGEST, summary()]])
  setTimeout(round, 1000)
}

merge([[self, [1n, 0n]]]) // increment once; anti-entropy spreads the update
server.listen(Number(port), '127.0.0.1', () => {
  me = `127.0.0.1:${server.address().port}`
  round()
})
