// Holds what a hospital's operator reads about resuming SUP, clock jumps and shares in backups (phrases.h).
#pragma once

// clang-format off
#define CADUCEUS_CONTINUITY_PHRASES(X) \
  /* Resuming SUP. */ \
  X(warn_needs_resume, "SUP has stopped, so this restored hospital's wait cannot end. Start any hospital that is down. If several were restored at the same time, run at each of them: caduceus hospital resume --survivor NAME, naming every hospital that kept its disk.", \
    "SUP 已停止，本院恢复后的等待期因此无法结束。请先启动停机的医院。如有多家医院同时从备份恢复，请在每家运行 caduceus hospital resume --survivor 名称，列出所有磁盘完好的医院。") \
  X(no_sup_status, "{0} did not report a status of this network", \
    "{0} 未返回本网络的状态") \
  X(resume_names_itself, "{0} is this hospital: name the others, which kept their disks", \
    "{0} 是本院：请列出磁盘完好的其他医院") \
  X(resume_too_few, "it takes {0} survivors to be sure that no committed block is lost. Name every hospital that kept its disk; if there are no more, add --accept-lost-blocks", \
    "至少需要 {0} 家磁盘完好的医院，才能确保已提交的区块不丢失。请全部列出；如果确实没有更多，请加上 --accept-lost-blocks") \
  X(resume_no_answer, "every survivor has to answer, and {0} did not: {1}", \
    "所列医院必须全部应答，但 {0} 没有应答：{1}") \
  X(resume_other_epoch, "{0} and this hospital do not know the same committee yet: try again in a minute", \
    "{0} 与本院的成员名单尚未同步：请一分钟后重试") \
  X(resume_done, "This hospital no longer waits to vote on SUP.", \
    "本院在 SUP 上投票已无需等待。") \
  X(resume_pending, "The node will resume by itself once it has caught up and enough hospitals take part. Run this command at the other restored hospitals, and check that none of the named survivors was restored.", \
    "节点同步完毕且有足够多的医院参与后，会自动恢复投票。请在其他从备份恢复的医院也运行此命令，并确认所列医院都不是从备份恢复的。") \
  /* Clock jumps. */ \
  X(warn_clock_jump, "This machine's clock jumped {0} s ahead, and SUP does not follow it. Correct the clock. Only if {1} is the right time, run: caduceus hospital accept-clock", \
    "本机时钟突然快了 {0} 秒，SUP 未采用该时间。请校准时钟。只有确认 {1} 是正确时间后，才可运行 caduceus hospital accept-clock") \
  X(clock_is_followed, "SUP follows this machine's clock, which shows {0}.", \
    "SUP 采用本机时钟，当前时间为 {0}。") \
  /* Shares in backups. */ \
  X(offline_key, "offline key", "离线密钥") \
  X(offline_key_prompt, "the offline key: ", "离线密钥：") \
  X(offline_key_advice, "This key is shown only once. Keep it on paper in a safe, apart from the backups and the passphrase. Then make a backup.", \
    "此密钥只显示一次。请抄写或打印后存入保险柜，与备份和口令分开保管，然后做一次备份。") \
  X(offline_key_exists, "the hospital already has an offline key: add --replace to create a new one", \
    "本院已有离线密钥：如需更换，请加上 --replace") \
  X(offline_key_wrong, "this is not the offline key of that backup: check its 64 hexadecimal digits", \
    "这不是该备份的离线密钥：请核对 64 位十六进制数") \
  X(shares_in_backup, "encrypted shares", "加密的份额") \
  X(shares_need_key, "none: create an offline key with caduceus hospital backup-key", \
    "无：请用 caduceus hospital backup-key 生成离线密钥") \
  X(backup_has_no_shares, "the backup held no shares: it was made before the hospital had shares and an offline key", \
    "备份中没有份额：备份时本院还没有份额或离线密钥") \
  X(stop_node_for_shares, "stop the hospital's node before restoring its shares: {0}", \
    "恢复份额前请先停止本院节点：{0}") \
  X(shares_restored, "The shares are restored. Start the node; it uses them unless new ones were dealt after the backup.", \
    "份额已恢复，请启动节点。只要备份之后未重新分发过份额，节点就会使用它们。") \
  X(shares_not_replaced, "The hospital already has shares, so nothing was changed.", \
    "本院已持有份额，未作任何更改。")
// clang-format on
