// Drives the browser wallet of each release. The labels are spelled out, because those in Tab follow the current wallet.

async function answerOnOnePage(tab, title) {
  await tab.follow('Answer');
  await tab.page.getByRole('checkbox', { name: title }).check();
  await tab.press(/Let .*okafor.* read 1 record/i);
}

export const oldWallets = {
  '4e68490': {
    recordsTab: 'Records',
    historyTab: 'Who read',
    answer: answerOnOnePage,
    async start(tab) {
      for (const field of ['A new passphrase', 'The same again']) await tab.fill(field, tab.passphrase);
      await tab.press('Begin here');
      await tab.press('I have it on paper');
      await tab.sees('Who read your records');
    },
    async unlock(tab) {
      await tab.fill('Your passphrase', tab.passphrase);
      await tab.press('Open');
      await tab.sees('Who read your records');
    },
    // Stores the name unencrypted, as this wallet's field does.
    setPrintedName: (tab, name) => tab.page.evaluate((value) => localStorage.setItem('name', value), name),
  },
  '3e897c2': {
    recordsTab: 'Health',
    historyTab: 'Home',
    answer: answerOnOnePage,
    async start(tab) {
      await tab.page.locator('input[type=password]').fill(tab.passphrase);
      await tab.press('Get started');
      const code = await tab.page.locator('.paper-card code').innerText();
      await tab.press('I have kept it');
      await tab.fill('Its last 8 characters', code.slice(-9));
      await tab.press('Not now');
      await tab.heading('Notifications').waitFor();
      await tab.press(/Not now|Continue/);
      await tab.isOpen();
    },
    async unlock(tab) {
      await tab.fill('Your password', tab.passphrase);
      await tab.press('Unlock');
      await tab.isOpen();
    },
    async setPrintedName(tab, name) {
      await tab.to('Health');
      await tab.follow('To print or give to a doctor');
      await tab.unfold('Change the printed name');
      await tab.fill('Your name', name);
      await tab.press('Save the name');
      await tab.lastCall('name');
    },
  },
};

oldWallets.cdfc479 = {
  ...oldWallets['3e897c2'],
  async answer(tab, title) {
    await tab.follow('Answer');
    await tab.press('Choose records');
    await tab.page.getByRole('checkbox', { name: title }).check();
    await tab.press('Share 1 record');
  },
  async setPrintedName(tab, name) {
    await tab.to('Health');
    await tab.follow('To print or give to a doctor');
    await tab.press('Show the summary');
    await tab.unfold('Change the printed name');
    await tab.fill('Your name', name);
    await tab.press('Save the name');
    await tab.lastCall('name');
  },
};

oldWallets['60a13e8'] = {
  ...oldWallets.cdfc479,
  async answer(tab, title) {
    await tab.follow('Answer');
    await tab.press('Choose records');
    await tab.page.getByRole('checkbox', { name: title }).check();
    await tab.press('Share these records');
  },
};
