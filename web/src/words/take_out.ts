// What leaves the network: the summary, links, the download of all records, and the printed card's details.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  outside: ["A doctor who does not use Caduceus", "不使用 Caduceus 的医生"],
  outside_hint: ["Give a summary by link, on paper or as a file", "通过链接、打印件或文件提供摘要"],
  chosen: ["Made from {n} of {all} {all|record|records}.", "共 {all} 份病历，摘要选用了 {n} 份。"],
  sensitive_out: ["{n} sensitive {n|record is|records are} left out.", "已排除 {n} 份敏感病历。"],
  sensitive_in: ["It includes {n} sensitive {n|record|records}.", "其中包含 {n} 份敏感病历。"],
  choose: ["Choose records", "选择病历"],
  show_summary: ["Show the summary", "查看摘要"],
  typed_name: ["{name} (name given by the patient)", "{name}（患者自填姓名）"],
  ips_save: ["Save as a file (IPS)", "保存为文件（IPS）"],
  ips_why: ["Other hospitals can import the file. Anyone who has it can read it.", "文件可供其他医院导入。文件未加密，拿到的人都能查看。"],

  share_by_link: ["Share by link", "通过链接共享"],
  link_why: [
    "Anyone with the link and its passcode can read and save this summary. Later records are not added, but readers may be told that there are some.",
    "持有链接和访问码的人都能查看并保存这份摘要。以后的新病历不会加入，但对方可能会看到“已有新病历”的提示。",
  ],
  link_period: ["The link works for", "链接有效期"],
  link_label: ["Who is it for?", "给谁使用？"],
  link_label_hint: ["Only you see this.", "仅您本人可见。"],
  create_link: ["Create the link", "创建链接"],
  link_ready: ["Your link is ready", "链接已创建"],
  link_how: [
    "Let the doctor scan this, or send the link. Give the passcode separately.",
    "请医生扫码，或把链接发给医生。访问码请另行告知。",
  ],
  link_qr: ["QR code of the link", "链接的二维码"],
  copy_link: ["Copy the link", "复制链接"],
  show_passcode: ["Show the passcode", "显示访问码"],
  link_until: [
    "This SMART Health Link works until {time}. You can stop it under Sharing.",
    "此 SMART Health Link 有效期至 {time}，可随时在“共享”中停用。",
  ],
  link_named: ["Link for {label}", "给{label}的链接"],
  link_of: ["Link made on {day}", "{day}创建的链接"],
  link_ends: ["Ends on {time}.", "有效期至 {time}。"],
  link_opened: ["Opened {n} {n|time|times}.", "已打开 {n} 次。"],
  link_unopened: ["Not opened yet.", "尚未被打开。"],
  link_guessed: ["{n} wrong {n|passcode|passcodes}; it locks after 10.", "访问码输错 {n} 次，满 10 次即锁定。"],
  link_lacks: [
    "The link lacks {n} newer {n|record|records}, so its medicines or allergies may be out of date.",
    "有 {n} 份新病历不在链接中，其中的用药或过敏信息可能已过时。",
  ],
  new_link: ["Make a new link", "创建新链接"],
  show_link: ["Show the link", "显示链接"],
  stop_link: ["Stop the link", "停用链接"],
  link_stopped: ["The link no longer works. Whoever opened it may have saved a copy.", "链接已停用。此前打开过的人可能保存了副本。"],
  links_over: ["Earlier links ({n})", "已失效的链接（{n}）"],
  check_links: ["Check your link", "请查看您的链接"],
  link_used: ["“{name}” opened {@your} summary by a link", "“{name}”通过链接查看了{@您}的摘要"],
  name_unchecked: ["They typed this name themselves", "姓名由对方自行填写，未经核实"],

  download_all: ["Download all {@my} records", "下载{@我}的全部病历"],
  download_why: [
    "You get one ZIP file with every record that {@your} hospitals have released to you, a summary, and who opened {@your} records.",
    "您将得到一个 ZIP 文件，内含医院已向您开放的全部病历、一份摘要和访问记录。",
  ],
  download_unprotected: [
    "The file has no password, and includes sensitive and hidden records. Keep it somewhere private.",
    "文件没有密码，且包含敏感和已隐藏的病历，请妥善保管。",
  ],
  downloaded: [
    "The file is saved, with {n} {n|record|records}. Unpack it and open “index”.",
    "文件已保存，共 {n} 份病历。解压后打开“index”即可查看。",
  ],
  download_on_disk: [
    "The browser could not take the file; its limit is 1 GB. Look for it in the folder “received” inside your Caduceus folder, and move it somewhere private.",
    "浏览器未能接收文件（上限为 1 GB）。请到 Caduceus 文件夹下的“received”文件夹中查找，并移到安全的地方。",
  ],
  download_incomplete: ["The download is not complete", "下载不完整"],
  download_lacks: [
    "Keep this file, and download again later. The page “index” in it lists what is missing.",
    "请保留此文件，稍后重新下载。缺少的内容列在文件里的“index”页面中。",
  ],

  card_outdated: [
    "{@Your} allergies have changed. Replace every copy of the card, on paper and on your lock screen.",
    "{@您}的过敏信息有了变化，请更新所有纸质急救卡和锁屏图片。",
  ],
  reprint: ["Print {@your} emergency card again", "请重新打印急救卡"],
  on_lock_screen: ["Show these details in the lock screen picture too", "锁屏图片上也显示这些信息"],
});
