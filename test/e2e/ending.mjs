// Runs a test on a devnet, says how it has ended, and removes the devnet.
export async function runAndReset(net, test) {
  try {
    await test();
    console.log('ok');
  } catch (error) {
    for (const name of net.servers) console.error(`${name}: ${net.daemon(name).errors.split('\n').slice(-2).join(' | ')}`);
    console.error(`FAILED: ${error.stack}`);
    process.exitCode = 1;
  }
  await net.reset();
}
