// A devnet that hospitals join, as docs/operate/install.md says it. Nobody but a newcomer gets a network file that names it.
import { writeFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, hospitals } from '../../tools/devnet/world.mjs';

export class DevnetWithNewcomers extends Devnet {
  newcomers = [];
  gone = [];

  get servers() { return [...super.servers, ...this.newcomers].filter((name) => !this.gone.includes(name)); }
  // A newcomer's ports lie between those of the founders.
  portsOf(name) {
    if (hospitals.includes(name)) return this.network.hospitals[name];
    const at = (offset) => `127.0.0.1:${this.port + 10 * this.newcomers.indexOf(name) + offset}`;
    return { sup: at(15), med: at(16), records: at(17) };
  }
  start(name, more) {
    if (!this.newcomers.includes(name)) return super.start(name, more);
    return this.daemon(name).start(this.program, ['hospital', 'serve', '--dir', this.path(name), '--json', ...this.words], more);
  }
  // Stops the node of a hospital that has left, for good.
  async retire(name) {
    this.gone.push(name);
    await this.daemon(name).stop();
    if (this.daemon(name).bug) throw new Error(`${name} has a bug: ${this.daemon(name).bug}`);
  }
  membersAt(name) { return this.of(name, 'hospital', 'members'); }

  // Has the authority enrol a hospital, lets it apply and starts its node. Returns the fingerprint of its application.
  async apply(name) {
    const token = this.path(`${name}.token`);
    await this.call('pkg', 'token', '--dir', this.path('authority'), '--role', 'hospital', '--name', name, '--address', this.network.pkg, '--out', token);
    await this.of(name, 'enrol', '--token', token);
    return this.applyEnrolled(name);
  }
  // After the hand-over the first member invites a hospital, and the others give their word for its keys.
  async enrolByMembers(name, [inviting, ...others]) {
    const token = this.path(`${name}.token`), enrol = ['enrol', '--token', token];
    await eventually(`${inviting} invites ${name}`, () => this.of(inviting, 'hospital', 'invite', '--role', 'hospital', '--name', name, '--out', token));
    const [, fingerprint] = await eventually(`${name} waits`, async () => /--fingerprint "(.*)"/.exec((await this.attemptOf(name, ...enrol)).err));
    for (const member of others) await eventually(`${member} admits ${name}`, () => this.of(member, 'hospital', 'admit', '--hospital', name, '--fingerprint', fingerprint));
    await eventually(`${name} enrols`, () => this.of(name, ...enrol));
  }
  async applyEnrolled(name) {
    this.newcomers.push(name);
    await this.weaken(name, 'member.keystore');
    const file = this.path(`${name}.json`);
    writeFileSync(file, JSON.stringify({ ...this.network, hospitals: { ...this.network.hospitals, [name]: this.portsOf(name) } }));
    await this.of(name, 'hospital', 'init', '--genesis', this.path('genesis'), '--network', file, ...this.hospitalSettings);
    const { fingerprint } = await this.of(name, 'hospital', 'apply', '--out', this.path(`${name}.application`));
    await this.start(name);
    return fingerprint;
  }
  approve(member, name, fingerprint) {
    return this.of(member, 'hospital', 'admit', '--application', this.path(`${name}.application`), '--fingerprint', fingerprint);
  }
  // The members approve one after the other, until they are a quorum. Then the newcomer's node takes its seat by itself.
  async join(name, members) {
    const { quorum } = await eventually(`${members[0]} answers`, () => this.membersAt(members[0]));
    await this.enrolByMembers(name, members.slice(0, quorum));
    const fingerprint = await this.applyEnrolled(name);
    for (const member of members.slice(0, quorum)) await eventually(`${member} approves of ${name}`, () => this.approve(member, name, fingerprint));
    await eventually(`${name} votes`, async () => (await this.membersAt(name)).votes);
    await eventually(`${name} has an account`, () => this.register(name));
  }
}
