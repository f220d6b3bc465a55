// Steps the wallet's choice of a gateway against stand-ins for the network and the clock.
import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./load.mjs";

const { Gateways } = await load("wallet/gateways.ts");
globalThis.location = new URL("https://h1/wallet/worker.js");

// `states` says of each host whether it "hangs", is "slow" or "isolated", or answers everything with some status.
function world(states, urls = ["https://h1", "https://h2", "https://h3"]) {
  const seen = { now: 0, requests: [], gateways: new Gateways() };
  Object.defineProperty(globalThis, "performance", { value: { now: () => seen.now }, configurable: true });
  globalThis.fetch = async () => ({ status: states.h1 ? 502 : 204 });
  globalThis.XMLHttpRequest = class {
    open(_method, url) {
      this.url = new URL(url, location);
    }
    send(frame) {
      const state = states[this.url.host];
      seen.requests.push(`${this.url.host} ${this.url.searchParams.get("to")}`);
      const delay = { hangs: Infinity, slow: 5000 }[state] ?? 0;
      seen.now += Math.min(delay, this.timeout);
      if (delay > this.timeout) throw new Error("timeout");
      const relayed = state === "isolated" ? 503 : 200;
      Object.assign(this, { status: Number(state) || (frame ? relayed : 204), response: frame });
    }
  };
  seen.gateways.learn(urls.map((url, i) => ({ hospital: `h${i + 1}`, url })));
  seen.post = (to = "frame") => seen.gateways.post(to, Uint8Array.of(7), 5000);
  return seen;
}

test("a gateway that hangs, or is down behind its proxy, costs one ping and is used again when it is back", async () => {
  for (const h1 of ["hangs", 502, 503]) {
    const states = { h1 };
    const { post, requests, gateways } = world(states);
    assert.deepEqual(post(), Uint8Array.of(7));
    assert.deepEqual(gateways.outage, { hospital: "h1", through: "h2" });
    await new Promise(setImmediate);
    states.h1 = undefined;
    post();
    await new Promise(setImmediate);
    post();
    assert.deepEqual(requests, ["h1 ping", "h2 ping", "h2 frame", "h2 frame", "h1 frame"]);
    assert.equal(gateways.outage, undefined);
  }
});

test("a frame that was lost is not sent again", () => {
  const states = {};
  const { post, requests } = world(states);
  post();
  states.h1 = "hangs";
  assert.equal(post(), 0);
  assert.deepEqual(requests.slice(2), ["h1 frame", "h1 ping", "h2 ping"]);
});

test("a gateway that reaches no other hospital is left, but not for one that is down", () => {
  const { post, gateways } = world({ h1: "isolated" });
  for (const to of ["h2/sup", "h2/med", "h2/records", "h3/sup"]) assert.equal(post(to), 503);
  assert.equal(gateways.outage, undefined);
  post("h4/sup");
  assert.deepEqual(post("h3/records"), Uint8Array.of(7));
  assert.deepEqual(gateways.outage, { hospital: "h1", through: "h2" });
});

test("a slow line is no outage", () => {
  const { post, gateways } = world({ h1: "slow", h2: "slow", h3: "slow" });
  assert.deepEqual(post(), Uint8Array.of(7));
  assert.equal(gateways.outage, undefined);
});

test("without a usable gateway, the hospital is named and a round waits once", () => {
  const { post, requests, gateways } = world({ h1: "hangs" }, ["https://h1", "", "http://h3", "http://localhost:1", "data:,", "no URL"]);
  assert.deepEqual([post(), post(), post()], [0, 0, 0]);
  assert.deepEqual(requests, ["h1 frame", "h1 ping"]);
  assert.deepEqual(gateways.outage, { hospital: "h1", through: undefined });
});

test("the number of pings does not grow with the members", () => {
  for (const length of [10, 100]) {
    const urls = Array.from({ length }, (_, i) => `https://h${i + 1}`);
    const { post, requests } = world(new Proxy({}, { get: () => 502 }), urls);
    post();
    assert.equal(requests.length, 9);
  }
});
