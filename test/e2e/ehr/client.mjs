// A browser without pages, which keeps cookies and follows redirects. It costs far less than Chromium, and can stop half way.
import assert from 'node:assert/strict';

export class BareBrowser {
  cookies = new Map(); // by origin and name

  constructor(net) {
    this.net = net;
  }

  async send(address, { body, headers } = {}) {
    const url = new URL(address, this.net.portal);
    const own = [...this.cookies].filter(([key]) => key.startsWith(`${url.origin} `));
    const cookie = own.map(([key, value]) => `${key.split(' ')[1]}=${value}`).join('; ');
    const posting = body === undefined ? {} : { origin: url.origin, 'content-type': 'application/json' };
    const all = Object.entries({ cookie, ...posting, ...headers }).filter(([, value]) => value !== undefined);
    const response = await fetch(url, { method: body === undefined ? 'GET' : 'POST', body, headers: all, redirect: 'manual' });
    for (const line of response.headers.getSetCookie()) {
      const [, name, value] = /^([^=]+)=([^;]*)/.exec(line);
      if (value) this.cookies.set(`${url.origin} ${name}`, value);
      else this.cookies.delete(`${url.origin} ${name}`);
    }
    const text = await response.text();
    const next = response.headers.get('location');
    const json = response.headers.get('content-type')?.includes('json') ? JSON.parse(text) : undefined;
    return { url, status: response.status, headers: response.headers, text, json, next: next && new URL(next, url) };
  }

  // Returns the last answer, or the redirect to the path `until`.
  async follow(address, until) {
    const answer = await this.send(address);
    return !answer.next || answer.next.pathname === until ? answer : this.follow(answer.next, until);
  }

  async callback(patient) {
    return (await this.follow(this.net.ehr.launchUrl(patient), '/launch/back')).next;
  }
  // Returns the answer about the launch's patient.
  async launch(patient) {
    const { url, text } = await this.follow(this.net.ehr.launchUrl(patient));
    assert.equal(url.pathname, '/chart', text);
    return this.house(`sign-on/patient?ticket=${url.hash.split('/').pop()}`);
  }

  house(what, body = '') {
    return this.send(`/api/v1/house/${what}`, { body });
  }
  call(operation, input = {}, headers = {}) {
    return this.send(`/api/v1/doctor/${operation}`, { body: JSON.stringify(input), headers });
  }
  me() {
    return this.send('/api/v1/me');
  }
  async signIn(name) {
    const { status, text } = await this.house(`sign-in?name=${name}`, this.net.passphrase);
    assert.equal(status, 200, text);
    return this;
  }

  // Returns the ticket with which this browser can confirm the link.
  async beginLink() {
    const { json } = await this.house('sign-on/link', this.net.passphrase);
    assert.match(json.url ?? json.detail, /prompt=login/);
    return (await this.follow(json.url)).url.hash.replace('#link=', '');
  }
  async link() {
    return this.house(`sign-on/confirm?ticket=${await this.beginLink()}`);
  }
}

export function isRefused({ status, text }, expected, words) {
  assert.ok(status === expected && text.includes(words), `${status}, not ${expected} with "${words}": ${text}`);
}
