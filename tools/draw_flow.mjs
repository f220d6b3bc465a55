// The pictures of how a record travels, in both languages, out of the messages below:
//   node tools/draw_flow.mjs docs/paper    writes docs/paper/{consented,emergency}.{en,zh}.svg
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

const parties = {
  patient: ['patient’s wallet', '患者的钱包'],
  doctor: ['doctor (of h4)', '医生（h4 医院）'],
  own: ['hospital h4', 'h4 医院'],
  holder: ['hospital h2', 'h2 医院'],
  chains: ['SUP · MED', 'SUP · MED'],
};

// from, to, English, Chinese. The same party twice: what it does by itself.
const flows = {
  consented: {
    parties: ['patient', 'doctor', 'holder', 'chains'],
    title: ['Access with the patient’s consent', '经患者授权调阅病历'],
    steps: [
      ['patient', 'holder', 'links to the hospital: one-time key agreement', '关联医院：协商密钥，仅一次'],
      ['holder', 'chains', 'record hashes, one signature per batch', '病历的哈希，每批一个签名'],
      ['chains', 'chains', 'mined, then anchored by the hospitals', '挖出区块，再由医院锚定'],
      ['holder', 'patient', 'encrypted records, which the wallet checks against MED', '加密的病历，由钱包与 MED 核对'],
      ['doctor', 'patient', 'requests: topics, purpose, duration', '申请授权：内容、用途、时长'],
      ['patient', 'doctor', 'grants chosen records: 24 hours, 3 uses', '授权所选病历：24 小时，3 次'],
      ['doctor', 'holder', 'request bound to this doctor and grant', '与该医生及该授权绑定的调阅请求'],
      ['holder', 'holder', 'checks grant and licence, counts the use, writes the audit log', '核验授权和工作证，计次并写入审计日志'],
      ['holder', 'doctor', 'records, encrypted for this request only', '病历，用仅属此请求的密钥加密'],
      ['doctor', 'chains', 'checks each record against its hash on MED', '将每份病历与 MED 上的哈希核对'],
      ['holder', 'patient', 'who read what and why, with the doctor’s signed request', '谁读了什么、为何，附医生签名的请求'],
    ],
  },
  emergency: {
    parties: ['patient', 'doctor', 'own', 'holder', 'chains'],
    title: ['Emergency (break-glass) access', '紧急访问'],
    steps: [
      ['patient', 'holder', 'in advance: a keyslot that the emergency card or a fingerprint unlocks', '事先：存放密钥槽，凭急救卡或指纹解锁'],
      ['patient', 'chains', 'in advance: the encrypted index of the patient’s records', '事先：加密的病历索引'],
      ['doctor', 'own', 'gives a reason, confirms with a PIN', '说明理由，用 PIN 确认'],
      ['own', 'chains', 'endorses the unlock request, and SUP commits it', '为解锁请求背书，并记入 SUP'],
      ['doctor', 'holder', 'the committed request and encrypted scan, to several hospitals', '向多家医院发送已上链的请求和加密的扫描结果'],
      ['holder', 'doctor', 'parts of the vault key, usable only on a match; counted and logged', '密钥分片，比对通过才可用；计次并记日志'],
      ['doctor', 'chains', 'decrypts the index: which records exist, and where', '解密索引：有什么、在哪里'],
      ['own', 'chains', 'endorses a read request for the chosen records, and SUP commits it', '为所选病历的调阅请求背书，并记入 SUP'],
      ['doctor', 'holder', 'requests the records with tokens from the index', '凭索引的令牌请求'],
      ['holder', 'doctor', 'the records, after writing the audit log', '病历，已记日志'],
      ['patient', 'chains', 'afterwards: finds every read request on SUP', '事后：在 SUP 上查到每一次调阅'],
      ['patient', 'chains', 'can dispute an access; the endorsing hospital has to answer', '提出异议；医院必须答复'],
    ],
  },
};

const lane = 270, row = 44, top = 92, margin = 110;
const ink = '#24292f', line = '#8c959f', colour = { patient: '#0969da', doctor: '#8250df', own: '#bc4c00', holder: '#1a7f37', chains: '#57606a' };

function draw({ parties: names, title, steps }, language) {
  const x = Object.fromEntries(names.map((name, i) => [name, margin + i * lane]));
  const width = 2 * margin + (names.length - 1) * lane, height = top + steps.length * row + 24;
  const out = [`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" font-family="system-ui, 'Noto Sans CJK SC', sans-serif" font-size="12.5">`,
    `<rect width="${width}" height="${height}" fill="#ffffff"/>`,
    `<text x="${width / 2}" y="26" text-anchor="middle" font-size="17" font-weight="600" fill="${ink}">${title[language]}</text>`];
  for (const name of names) {
    out.push(`<line x1="${x[name]}" y1="74" x2="${x[name]}" y2="${height - 10}" stroke="${line}" stroke-dasharray="3 4"/>`,
      `<rect x="${x[name] - 78}" y="42" width="156" height="32" rx="6" fill="${colour[name]}"/>`,
      `<text x="${x[name]}" y="63" text-anchor="middle" font-weight="600" fill="#ffffff">${parties[name][language]}</text>`);
  }
  steps.forEach(([from, to, ...texts], i) => {
    const y = top + i * row + 26, text = texts[language];
    const label = (at, anchor) => `<text x="${at}" y="${y - 7}" text-anchor="${anchor}" fill="${ink}" paint-order="stroke" stroke="#ffffff" stroke-width="4">${text}</text>`;
    if (from === to) {
      // Towards the middle, where there is room.
      const side = x[from] > width / 2 ? -1 : 1;
      out.push(`<circle cx="${x[from]}" cy="${y - 4}" r="5" fill="${colour[from]}"/>`,
        `<text x="${x[from] + side * 14}" y="${y}" text-anchor="${side < 0 ? 'end' : 'start'}" fill="${ink}" paint-order="stroke" stroke="#ffffff" stroke-width="4">${text}</text>`);
      return;
    }
    const way = Math.sign(x[to] - x[from]), end = x[to] - way * 3;
    out.push(`<line x1="${x[from]}" y1="${y}" x2="${end - way * 6}" y2="${y}" stroke="${colour[from]}" stroke-width="1.8"/>`,
      `<path d="M${end} ${y} l${-way * 10} -5 v10 z" fill="${colour[from]}"/>`, label((x[from] + x[to]) / 2, 'middle'));
  });
  return `${out.join('\n')}\n</svg>\n`;
}

const folder = process.argv[2];
if (!folder) throw new Error('usage: node tools/draw_flow.mjs FOLDER');
for (const [name, flow] of Object.entries(flows)) {
  ['en', 'zh'].forEach((language, i) => writeFileSync(join(folder, `${name}.${language}.svg`), draw(flow, i)));
}
