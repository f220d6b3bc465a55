// In Chromium, a patient turns notifications on, and the service worker shows what the hospital pushes.
//   node notification_settings_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { until } from '../../tools/devnet/patience.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { PushService } from '../../tools/push_service.mjs';
import { startMailServer } from './notifications/mail_server.mjs';
import { checkLegibility } from './pages/legibility.mjs';
import { Person } from './pages/person.mjs';
import { doctor } from './pages/town.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('notification-settings'));
const [push, mail] = [await PushService.start(), await startMailServer()];
const wrong = [];
const subscriptions = new Map(); // by the registration's scope
let isServiceReachable = false;
let phone;
let tab;

// Chromium subscribes only at Google's service, so the local one takes the place of that step.
async function useLocalPushService() {
  await phone.exposeFunction('localPush', (action, scope, key) => {
    if (action === 'subscribe') {
      if (!isServiceReachable) throw new Error('push service error');
      subscriptions.set(scope, push.subscribe(Buffer.from(key).toString('hex')));
    }
    if (action === 'unsubscribe') subscriptions.delete(scope);
    const one = subscriptions.get(scope);
    return one ? { endpoint: one.endpoint, p256dh: [...one.p256dh], auth: [...one.auth], serverKey: [...one.serverKey] } : null;
  });
  await phone.addInitScript(() => {
    if (!globalThis.ServiceWorkerRegistration) return;
    Object.defineProperty(ServiceWorkerRegistration.prototype, 'pushManager', {
      get() {
        const ask = async (action, key = []) => {
          if (!this.active) throw new Error('no active service worker');
          const one = await globalThis.localPush(action, this.scope, [...key]);
          if (!one) return null;
          const getKey = (name) => new Uint8Array(one[name]).buffer;
          return {
            endpoint: one.endpoint,
            getKey,
            options: { applicationServerKey: getKey('serverKey') },
            unsubscribe: () => ask('unsubscribe'),
          };
        };
        return { subscribe: (options) => ask('subscribe', options.applicationServerKey), getSubscription: () => ask('get') };
      },
    });
  });
}

async function sees(text) {
  await tab.sees(text);
  for (const [language, other] of [
    ['en', 'zh-CN'],
    ['zh', 'en'],
  ]) {
    await tab.page.locator('h1', { hasText: language === 'en' ? 'Notifications' : '通知' }).waitFor();
    await tab.look();
    await checkLegibility(tab);
    if (process.argv[3]) await tab.page.screenshot({ path: `${process.argv[3]}/${text}.${language}.png`, fullPage: true });
    await tab.page.locator(`button[lang=${other}]`).click();
  }
}

// Hands the next push to the browser, and waits until it shows a notification with this title.
async function shows(scope, title) {
  const message = await until('a push', () => subscriptions.get(scope).messages.shift());
  const tools = await phone.newCDPSession(tab.page);
  const known = [];
  tools.on('ServiceWorker.workerRegistrationUpdated', ({ registrations }) => known.push(...registrations));
  await tools.send('ServiceWorker.enable');
  const { registrationId } = await until('the registration', () => known.find((one) => one.scopeURL === scope && !one.isDeleted));
  const shown = [];
  tools.on('BackgroundService.backgroundServiceEventReceived', (event) => shown.push(event.backgroundServiceEvent));
  await tools.send('BackgroundService.setRecording', { service: 'notifications', shouldRecord: true });
  await tools.send('BackgroundService.startObserving', { service: 'notifications' });
  await tools.send('ServiceWorker.deliverPushMessage', { origin: net.origin, registrationId, data: JSON.stringify(message) });
  const isWanted = (one) => one.serviceWorkerRegistrationId === registrationId && one.eventMetadata.some(({ value }) => value === title);
  assert.equal((await until(title, () => shown.find(isWanted))).eventName, 'Notification displayed');
}

// DevTools cannot tap a notification, so the worker is given the event.
async function tapNotification(scope) {
  for (const worker of phone.serviceWorkers()) {
    await worker.evaluate((wanted) => {
      const tap = Object.assign(new Event('notificationclick'), {
        notification: { close() {} },
        waitUntil: (work) => work.catch(() => {}),
      });
      if (self.registration.scope === wanted) self.dispatchEvent(tap);
    }, scope);
  }
}

async function openSettings() {
  await tab.to('Account');
  await tab.follow('Notifications');
}

async function turnOn() {
  await openSettings();
  await phone.grantPermissions([]);
  await tab.press('Turn on notifications');
  await sees('Notifications are blocked');
  await phone.grantPermissions(['notifications']);
  await tab.press('Turn on notifications');
  await sees('could not reach its notification service');
  isServiceReachable = true;
  await tab.press('Turn on notifications');
  await tab.sees('Notifications are on for this device');
  await tab.fill('E-mail address', 'someone@home.example');
  await tab.press('Send me a code');
  await tab.fill('6-digit code', '000000');
  await tab.press('Confirm address');
  await sees('That is not the code');
  await tab.fill('6-digit code', await mail.codeFor('someone@home.example'));
  await tab.press('Confirm address');
  await sees('Notifications go to');
}

async function whileClosed() {
  const [scope] = subscriptions.keys();
  await tab.page.goto(`${net.origin}/icon.svg`);
  const { patient } = await net.ask(tab.card, 'treatment');
  await shows(scope, 'A request is waiting for you');
  await until('the e-mail', () => mail.messages.at(-1).headers.Subject === 'A request is waiting for you');
  const link = net.linkOf(doctor);
  const asker = new Person(await phone.newPage(), wrong, new URL(link).origin);
  await asker.page.goto(link);
  await asker.page.getByRole('navigation').first().waitFor();
  await asker.go('patients', patient);
  await asker.sees('A notification was sent to the patient');
  await asker.page.close();
}

// The browser holds a subscription under another key, as it does after the mailbox has moved.
async function subscribesAgain() {
  const [[scope, old]] = subscriptions;
  subscriptions.set(scope, { ...old, serverKey: Buffer.alloc(65) });
  await tab.reopen();
  await tab.lastCall('notify');
  await openSettings();
  await tab.press('Turn off on other devices (1)');
  await tab.seesNoMore('Turn off on other devices');
  await tab.press('Send me a test');
  await shows(scope, 'Notifications are working');
  assert.deepEqual(old.messages, []);
}

async function twoPeople() {
  const { link } = await net.of('h1', 'hospital', 'invite', '--role', 'patient', '--known-as', 'Mia Lindqvist', '--born', '1990-03-02');
  await tab.press('Your records');
  await tab.confirm('Add a person');
  await tab.sees('I have a recovery code');
  await tab.page.goto(link);
  await tab.press('Get started');
  await tab.confirmCode();
  await tab.press('Not now');
  await tab.press('Turn on notifications');
  await sees('Notifications are on for this device');
  await tab.press('Send me a test');
  const [first, second] = subscriptions.keys();
  await shows(second, 'Notifications are working');
  assert.deepEqual(subscriptions.get(first).messages, []);
  await tab.press('Continue');
  await tab.isOpen();

  // A tap opens this address if the app is closed.
  await tab.page.goto(`${net.origin}/wallet/?person=${second.split('/').at(-2)}`);
  await tab.unlock();
  await tab.button(/Records of.*Mia/).waitFor();
  await net.write(tab.card, 'note.txt', 'A note');
  await shows(first, 'You have a new record');
  await tapNotification(first);
  await tab.button(/Records of.*Mia/).waitFor({ state: 'detached' });

  await openSettings();
  await tab.press('Turn off on this device');
  await tab.press('Turn off e-mail');
  await tab.seesNoMore('Send me a test');
  await tab.sees('Notifications are off');
  const scopes = await tab.page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).map((one) => one.scope));
  assert.deepEqual(scopes.sort(), [`${net.origin}/wallet/`, second]);
}

net.serveOptions.h1 = ['--notify-from', 'records@hospital.example', '--push-services', push.origin, '--smtp', mail.url];
await runAndReset(net, async () => {
  await net.settle();
  phone = await openPhone(net);
  try {
    await useLocalPushService();
    tab = await Tab.enrol(net, phone, wrong);
    for (const step of [turnOn, whileClosed, subscribesAgain, twoPeople]) {
      await step();
      console.log(`ok      ${step.name}`);
    }
    assert.deepEqual([...wrong, ...push.faults], []);
  } finally {
    await phone.close();
    net.proxy.closeAllConnections();
  }
});
mail.stop();
