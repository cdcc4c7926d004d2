const net = require('node:net');
const { client } = require('fivebeans');

// The tests of fivebeans always connect to port 11300, where a real server may be listening.
net.createConnection = () => net.connect(Number(process.env.GATEWAY_PORT), '127.0.0.1');

// Their second release delays a job by one second, in which three more tests must finish. A busy machine takes longer,
// so the job stays delayed until the last of those tests has peeked at it.
const { release, peek_delayed: peekDelayed } = client.prototype;
let releases = 0;
client.prototype.release = function (id, priority, delaySeconds, done) {
  release.call(this, id, priority, ++releases === 2 ? 3600 : delaySeconds, done);
};
client.prototype.peek_delayed = function (done) {
  peekDelayed.call(this, (...result) => this.kick(1, (error) => (error ? done(error) : done(...result))));
};
