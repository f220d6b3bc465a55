// Holds what is said while the network is run and newcomers are let into it (phrases.h).
#pragma once

// What the commands of both chains' nodes say, and what is said of the files that every command reads.
#define CADUCEUS_NODE_PHRASES(X)                                                                                                       \
  /* Files. */                                                                                                                         \
  X(file_is_missing, "there is no file {0}", "没有文件 {0}")                                                                           \
  X(no_authority_here, "there is no authority in {0}: make one with caduceus pkg init --dir {0}",                                      \
    "{0} 中没有注册机构：请用 caduceus pkg init --dir {0} 创建")                                                                       \
  X(cannot_make, "cannot make {0}: {1}", "无法创建 {0}：{1}")                                                                          \
  /* Questions on the terminal. */                                                                                                     \
  X(nodes_passphrase, "the passphrase of the node's keys: ", "节点密钥的口令：")                                                       \
  X(miners_passphrase, "the passphrase of the miner's keys: ", "矿工密钥的口令：")                                                     \
  /* Labels of a node. */                                                                                                              \
  X(node_of, "node of", "节点属于")                                                                                                    \
  X(listens_on, "listening on", "监听地址")                                                                                            \
  X(its_port, "port", "端口")                                                                                                          \
  X(place_on_committee, "replica index", "在各医院中的席位")                                                                           \
  X(connected_to, "connected to", "已连接")                                                                                            \
  X(items_that_wait, "waiting for a block", "等待写入区块")                                                                            \
  X(light_client_of, "light client of", "轻客户端属于")                                                                                \
  X(nodes_to_ask, "nodes", "所询问的节点")                                                                                             \
  /* Labels of a block. */                                                                                                             \
  X(newest_block, "newest block", "最新区块")                                                                                          \
  X(oldest_block, "oldest block kept", "保留的最早区块")                                                                               \
  X(block_height, "height", "高度")                                                                                                    \
  X(its_height, "its height", "其高度")                                                                                                \
  X(its_hash, "its hash", "其哈希值")                                                                                                  \
  X(block_before, "the block before", "前一区块")                                                                                      \
  X(sup_view, "view", "轮次")                                                                                                          \
  X(state_root, "state root", "状态根")                                                                                                \
  X(revocation_root, "root of the revocation list", "撤销名单根")                                                                      \
  X(transaction_root, "transaction root", "交易根")                                                                                    \
  X(transactions_in_it, "transactions", "交易")                                                                                        \
  X(evidence_in_it, "evidence against hospitals", "针对医院的证据")                                                                    \
  X(observed_mblocks, "observed blocks of MED", "所见 MED 区块")                                                                       \
  X(anchored_mblock, "anchored block of MED", "MED 的最终区块")                                                                        \
  X(next_target, "target of the next block", "下一区块的难度目标")                                                                     \
  X(block_target, "target", "难度目标")                                                                                                \
  X(best_header, "height of the best header", "最佳区块头的高度")                                                                      \
  X(block_miner, "miner", "矿工")                                                                                                      \
  X(bundles_in_it, "bundles", "病历批次")                                                                                              \
  X(records_in_them, "records in them", "其中病历")                                                                                    \
  X(calls_in_it, "calls", "调用")                                                                                                      \
  X(slot_evidence, "evidence of signatures used twice", "重复签名的证据")                                                              \
  X(work_up_to_it, "work up to it, in hexadecimal", "累计工作量（十六进制）")                                                          \
  X(certified_by_block, "certified by SUP's block", "由此 SUP 区块确认")                                                               \
  /* Labels of what is proved. */                                                                                                      \
  X(the_transaction, "transaction", "交易")                                                                                            \
  X(taken_for_block, "taken, to be put into a block", "已接收，待写入区块")                                                            \
  X(as_of_block, "as of SUP's block", "截至 SUP 区块")                                                                                 \
  X(as_of_anchored, "as of MED's anchored block", "截至 MED 的最终区块")                                                               \
  X(has_account, "has an account", "有账户")                                                                                           \
  X(opened_in_block, "opened in SUP's block", "开户所在 SUP 区块")                                                                     \
  X(public_key, "public key L", "公钥 L")                                                                                              \
  X(belongs_to, "belongs to", "属于")                                                                                                  \
  X(the_record, "record", "病历")                                                                                                      \
  X(written_by, "written by", "书写医生")                                                                                              \
  X(written_at, "written at", "书写时间")                                                                                              \
  X(proved_in_block, "proved to be in MED's block", "已证明位于 MED 区块")                                                             \
  X(blocks_on_top, "blocks on top", "其后的区块数")                                                                                    \
  X(is_anchored, "anchored", "已最终确认")                                                                                             \
  X(whose_identity, "identity", "身份")                                                                                                \
  X(it_is, "yes", "是")                                                                                                                \
  X(it_is_not, "no", "否")                                                                                                             \
  X(index_entries, "entries", "条目")                                                                                                  \
  X(its_keyslot, "keyslot of the index", "目录的锁")                                                                                   \
  X(keyslot_holders, "held by", "保管医院")                                                                                            \
  X(the_account, "account", "账户")                                                                                                    \
  X(is_there, "exists", "存在")                                                                                                        \
  X(bytes_in_entries, "total bytes", "其中字节数")                                                                                     \
  X(entry_version, "version", "版本")                                                                                                  \
  X(sealed_entry, "encrypted", "密文")                                                                                                 \
  /* Labels of both chains. */                                                                                                         \
  X(oldest_sblock, "oldest block of SUP", "SUP 最早的区块")                                                                            \
  X(sblocks_executed, "blocks of SUP executed again", "重新执行的 SUP 区块")                                                           \
  X(sup_transactions, "transactions of SUP", "SUP 的交易")                                                                             \
  X(sup_states, "states of SUP", "SUP 的状态")                                                                                         \
  X(sup_state_nodes, "nodes of SUP's states", "SUP 状态的节点")                                                                        \
  X(med_blocks, "blocks of MED", "MED 的区块")                                                                                         \
  X(med_state_nodes, "nodes of MED's states", "MED 状态的节点")                                                                        \
  X(has_anchored_block, "MED has the block that SUP anchored", "MED 含有 SUP 所确认的区块")                                            \
  X(bytes_of_file, "bytes of the file", "文件字节数")                                                                                  \
  /* How far long work is. */                                                                                                          \
  X(chain_right_up_to, "{0} is valid up to block {1}", "{0} 核对至区块 {1}，无误")                                                     \
  X(written_up_to, "{0} is written up to block {1}", "{0} 已写出至区块 {1}")                                                           \
  X(light_progress, "block {0} {1}, anchored {2} {3}, {4} of {5} nodes", "区块 {0} {1}，最终区块 {2} {3}，已连接 {4}/{5} 个节点")      \
  X(answers_not, "does not answer", "无应答")                                                                                          \
  X(is_banned, "banned: {0}", "已停止往来：{0}")                                                                                       \
  X(height_and_work, "height {0}, work {1}", "高度 {0}，工作量 {1}")                                                                   \
  X(silent_so_often, ", no response {0} times", "，{0} 次无应答")                                                                      \
  /* What went wrong with a node that was asked. */                                                                                    \
  X(which_node, "which node? Give one: --node h2=HOST:PORT", "询问哪个节点？请给出一个：--node h2=HOST:PORT")                          \
  X(miner_listens_nowhere, "{0} does not say where a miner {1} listens: add it under \"miners\"",                                      \
    "{0} 中没有矿工 {1} 的地址：请加到 \"miners\" 之下")                                                                               \
  X(node_refuses, "the node refused", "节点拒绝了请求")                                                                                \
  X(node_answers_otherwise, "the node sent an unexpected reply: is it the same release as this program?",                              \
    "节点答非所问：它与本程序是同一版本吗？")                                                                                          \
  X(node_of_other_network, "the node belongs to another network: {0}", "该节点属于另一个网络：{0}")                                    \
  X(nodes_block, "the node's block is invalid", "节点给出的区块无效")                                                                  \
  X(nodes_proof, "the node's proof is invalid", "节点给出的证明无效")                                                                  \
  X(commit_not_proved, "the node does not prove which block is committed", "节点未能证明哪个区块已确定")                               \
  X(node_keeps_few, "the node keeps no block below {0}: ask a hospital that keeps the full chain",                                     \
    "该节点不保留 {0} 以前的区块：请询问保留全部区块的医院")                                                                           \
  X(other_block_committed, "the node's block {0} is not the one that it proves committed", "节点的区块 {0} 与其证明已确定的区块不符")  \
  X(blocks_do_not_follow, "the node's blocks do not follow each other", "节点给出的区块不相连")                                        \
  X(nodes_have_it_not, "none of its nodes has that, or they are withholding it", "所询问的节点都没有，或未予提供")                     \
  X(no_htxm, "\"{0}\" is not an htxM: 64 hexadecimal digits", "“{0}”不是 htxM：应为 64 位十六进制数")                                  \
  X(no_entry_id, "\"{0}\" is not an entry's id: 32 hexadecimal digits", "“{0}”不是条目编号：应为 32 位十六进制数")                     \
  X(unreadable_index, "an invalid emergency index on MED", "MED 上的记录不是急诊目录")                                                 \
  X(proof_of_what, "specify what to prove: --account hospital:NAME, --account doctor:NAME, or --hospital NAME --doctor NAME",          \
    "证明什么？--account hospital:名称、--account doctor:名称，或 --hospital 名称 --doctor 名称")                                      \
  /* What went wrong with a chain, or with a file that has both. */                                                                    \
  X(no_node_ran, "no node with both chains has ever run in {0}", "{0} 中没有运行过的双链节点")                                         \
  X(no_node_to_check, "no node has ever run in {0}: name the nodes to query with --med-node or --sup-node",                            \
    "{0} 中没有运行过的节点：请用 --med-node 或 --sup-node 指定要询问的节点")                                                          \
  X(node_has_run, "{0} already exists: import into a node that never ran", "{0} 已存在：只能导入从未运行过的节点")                     \
  X(chain_is_there, "a {0} chain already exists, and will not be replaced", "{0} 已有链数据：不会被替换")                              \
  X(no_committed_block, "SUP has no committed block here yet: let the node run for a while",                                           \
    "此处 SUP 尚无已确定的区块：请让节点运行一段时间")                                                                                 \
  X(anchor_not_reached, "MED has not reached SUP's newest anchored block here: let the node run for a while",                          \
    "此处 MED 尚未到达 SUP 最新确认的区块：请让节点运行一段时间")                                                                      \
  X(block_is_lost, "the disk has lost MED's block {0}: restore the node, or import both chains",                                       \
    "磁盘上丢失了 MED 的区块 {0}：请恢复节点，或重新导入两条链")                                                                       \
  X(no_whole_snapshot, "{0} is not a complete snapshot of both chains", "{0} 不是双链快照，或不完整")                                  \
  X(snapshot_out_of_order, "this is not a snapshot of both chains, or its parts are out of order", "这不是双链快照，或其内容次序有误") \
  X(snapshot_of_other_network, "the snapshot belongs to another network: {0}", "该快照属于另一个网络：{0}")                            \
  X(snapshot_ends_elsewhere, "MED's blocks do not end with the one that SUP anchored, {0} of height {1}",                              \
    "MED 的区块未止于 SUP 所确认的区块 {0}（高度 {1}）")                                                                               \
  X(state_in_snapshot, "SUP's state in the snapshot", "快照中 SUP 的状态")                                                             \
  X(proof_in_snapshot, "the proof of SUP's block in the snapshot", "快照中 SUP 区块的证明")                                            \
  X(block_in_snapshot, "a block of MED in the snapshot", "快照中 MED 的区块")

// What the commands of those who run the network say: the enrolment authority's, newcomers', and a hospital's.
#define CADUCEUS_OFFICE_PHRASES(X)                                                                                                                         \
  CADUCEUS_NODE_PHRASES(X)                                                                                                                                 \
  /* Labels of who enrols or registers. */                                                                                                                 \
  X(enrolled, "enrolled", "已注册")                                                                                                                        \
  X(all_its_secrets, "all its secrets", "全部密钥（请保密）")                                                                                              \
  X(public_for_others, "public, for others", "公开文件（可交给他人）")                                                                                     \
  X(fingerprint, "fingerprint", "指纹")                                                                                                                    \
  X(registered, "registered", "已登记")                                                                                                                    \
  X(in_block_of_height, "in the block of height", "所在区块高度")                                                                                          \
  X(network, "network", "网络")                                                                                                                            \
  /* Labels of a consortium. */                                                                                                                            \
  X(consortium, "consortium", "联盟")                                                                                                                      \
  X(made_at, "made at", "创建时间")                                                                                                                        \
  X(authority, "authority", "注册机构")                                                                                                                    \
  X(format, "format version", "格式（决定其规则）")                                                                                                        \
  X(commit_depth, "commit depth", "确认深度")                                                                                                              \
  X(hospitals_that_may_lie, "faulty hospitals tolerated", "可容忍的不诚实医院数")                                                                          \
  X(first_block_of_med, "block 0 of MED", "MED 的第 0 个区块")                                                                                             \
  X(timing_of_sup, "ms: base, idle, flush, ahead", "毫秒：base、idle、flush、ahead")                                                                       \
  X(timing_of_med, "MED, ms: interval, half-life, epoch", "MED，毫秒：出块间隔、半衰期、时段")                                                             \
  X(easiest_target, "MED's easiest target", "MED 的最低难度目标")                                                                                          \
  /* Labels of the enrolment authority. */                                                                                                                 \
  X(master_secrets, "master secrets", "主密钥（请保密）")                                                                                                  \
  X(public_for_everybody, "public, for everybody", "公开文件（可交给任何人）")                                                                             \
  X(system_parameters, "system parameters", "系统参数")                                                                                                    \
  X(their_sha256, "their SHA-256", "系统参数的 SHA-256")                                                                                                   \
  X(its_servers_certificate, "its server's certificate", "服务器证书")                                                                                     \
  X(token, "token", "注册码文件")                                                                                                                          \
  X(token_is_for, "for", "发给")                                                                                                                           \
  X(the_authoritys_server, "the authority's server", "注册机构的服务器")                                                                                   \
  X(days, "days", "有效天数")                                                                                                                              \
  X(listening, "listening on {0}, with the certificate {1}", "正在监听 {0}，证书为 {1}")                                                                   \
  /* Labels of a hospital's commands: its node, its licences, its backups. */                                                                              \
  X(hospitals_passphrase, "the passphrase of the hospital's keys: ", "医院密钥的口令：")                                                                   \
  X(patients_here, "patients", "患者")                                                                                                                     \
  X(bytes_of_these, "total bytes", "其中字节数")                                                                                                           \
  X(not_final_yet, "of these not final on MED", "其中尚未在 MED 上最终确认")                                                                               \
  X(letters_that_wait, "messages waiting", "待取消息")                                                                                                     \
  X(entries_of_log, "audit log entries", "访问日志条目")                                                                                                   \
  X(newest_sblock, "newest block of SUP", "SUP 最新区块")                                                                                                  \
  X(its_time, "its time", "区块时间")                                                                                                                      \
  X(newest_mblock, "newest block of MED", "MED 最新区块")                                                                                                  \
  X(newest_final_mblock, "newest anchored block of MED", "MED 最新的最终区块")                                                                             \
  X(publishes_again, "restored: publishes records again at", "已恢复：重新发布病历的时间")                                                                 \
  X(votes_again, "restored: votes again once SUP has a block as late as", "已恢复：SUP 的区块晚于此时间后重新投票")                                        \
  X(bytes_are_in, "records' bytes are in", "病历内容存放于")                                                                                               \
  X(next_licence, "next licence to expire", "最早到期的工作证属于")                                                                                        \
  X(next_licence_ends, "it ends", "到期时间")                                                                                                              \
  X(log_is_well, "all is well: no entry is missing, and every access was authorised", "一切正常：没有遗漏，每次查看都有依据")                              \
  X(given_with_consent, "with the patient's consent", "经患者同意")                                                                                        \
  X(given_in_emergency, "in an emergency", "紧急情况下")                                                                                                   \
  X(sup_listens, "SUP listens on", "SUP 监听")                                                                                                             \
  X(med_listens, "MED listens on", "MED 监听")                                                                                                             \
  X(records_listen, "records on", "病历端口")                                                                                                              \
  X(mining, "mining", "挖矿")                                                                                                                              \
  X(publishes_every, "publishes every, in seconds", "发布间隔（秒）")                                                                                      \
  X(licence_file, "licence", "工作证")                                                                                                                     \
  X(hospitals_copy, "the hospital's copy", "医院留存的副本")                                                                                               \
  X(on_revocation_list, "on the revocation list", "已列入撤销名单")                                                                                        \
  X(copied_bytes, "bytes copied", "已复制字节")                                                                                                            \
  X(files_in_backup, "files", "文件")                                                                                                                      \
  X(lost_bodies, "records whose bodies are lost", "内容已丢失的病历")                                                                                      \
  /* Questions on the terminal. */                                                                                                                         \
  X(new_keys_passphrase, "a passphrase for the keys: ", "请为密钥设置口令：")                                                                              \
  X(begun_passphrase, "the passphrase that this enrolment began with: ", "此次注册开始时所设的口令：")                                                     \
  X(new_master_passphrase, "a passphrase for the master secrets: ", "请为主密钥设置口令：")                                                                \
  X(master_passphrase, "the passphrase of the master secrets: ", "主密钥的口令：")                                                                         \
  /* What went wrong. */                                                                                                                                   \
  X(refused_in_words, "{0}: {1}", "{0}：{1}")                                                                                                              \
  X(no_address, "\"{0}\" is not an address: write host:port", "“{0}”不是地址：请写成 host:port")                                                           \
  X(authoritys_parameters, "the authority's parameters", "注册机构的参数")                                                                                 \
  X(authoritys_answer, "the authority's answer was rejected", "未接受注册机构的答复")                                                                      \
  X(wrong_keys_issued, "the authority issued wrong keys, which were rejected", "注册机构发放的密钥有误，未予接受")                                         \
  X(wrong_account_issued, "the authority issued a wrong account, which was rejected", "注册机构发放的账户有误，未予接受")                                  \
  X(authority_signed_wrong, "the authority's signature over the account does not verify", "注册机构对账户的签名无效")                                      \
  X(other_enrolment_begun, "{0} holds the unfinished enrolment of {1}: choose another --dir for {2}",                                                      \
    "{0} 中有 {1} 未完成的注册：请用 --dir 为 {2} 另选文件夹")                                                                                             \
  X(enrolled_here, "{0} already exists: somebody has enrolled here; choose another --dir",                                                                 \
    "{0} 已存在：此处已有人注册，请用 --dir 另选文件夹")                                                                                                   \
  X(other_has_enrolled, "{0} has enrolled in {1}: choose another --dir", "{0} 已在 {1} 中注册：请用 --dir 另选文件夹")                                     \
  X(miners_have_no_accounts, "miners have no accounts, and you are {0}", "矿工没有账户，而您是 {0}")                                                       \
  X(other_authority, "you were not enrolled by the authority named in the genesis", "为您注册的不是创世配置中的注册机构")                                  \
  X(alarm_consensus_key, "ALARM: genesis names {0} with a consensus key that is not yours: do not use it",                                                 \
    "警报：创世配置中 {0} 的共识密钥不是您的：请勿使用")                                                                                                   \
  X(alarm_account_keys,                                                                                                                                    \
    "ALARM: the account of {0} on SUP has keys that are not yours. Somebody has registered in your name: tell the authority's operator and the hospitals", \
    "警报：SUP 上 {0} 账户的密钥不是您的。有人以您的名义登记：请告知注册机构和各医院")                                                                     \
  X(unreadable_account, "an invalid account entry on SUP", "SUP 上的记录不是账户")                                                                         \
  X(sup_refused_account, "SUP refused the account", "SUP 拒绝了该账户")                                                                                    \
  X(not_of_a_hospital, "{0} belongs to {1}, which is not a hospital", "{0} 属于 {1}，并非医院")                                                            \
  X(hospital_of_other_authority, "{0} was enrolled by another authority: {1}", "{0} 由另一个注册机构注册：{1}")                                            \
  X(no_consortium, "cannot create the consortium", "无法组成联盟")                                                                                         \
  X(authority_is_there, "{0} already exists: this authority has its master secrets (see caduceus pkg parameters)",                                         \
    "{0} 已存在：该注册机构已有主密钥（见 caduceus pkg parameters）")                                                                                      \
  X(no_name, "a name is required: give it with --name", "给谁？请用 --name 给出名称")                                                                      \
  X(name_is_drawn, "a patient's name is generated at random: leave --name out, or give the next --version",                                                \
    "患者的名称随机生成：请去掉 --name，或给出下一个 --version")                                                                                           \
  X(which_hospital, "which hospital does the doctor work at? Give it with --hospital", "医生属于哪家医院？请用 --hospital 给出")                           \
  X(only_doctors_have_one, "only a doctor has a --hospital", "只有医生需要 --hospital")                                                                    \
  X(only_its_hospital, "only {0}, which issued this licence, can revoke it", "只有签发此工作证的 {0} 可以撤销")                                            \
  X(doctor_of_another, "{0} was not enrolled as a doctor of {1} but of {2}", "{0} 注册为 {2} 的医生，而非 {1} 的医生")                                     \
  X(no_licence_given, "no licence", "未能签发工作证")                                                                                                      \
  X(sup_refused_it, "SUP refused it", "SUP 拒绝了请求")                                                                                                    \
  X(still_on_list, "{0} is still on the revocation list: try again", "{0} 仍在撤销名单上：请重试")                                                         \
  X(not_on_list, "{0} is not on the revocation list: try again", "{0} 不在撤销名单上：请重试")                                                             \
  X(listens_nowhere, "{0} does not say where {1} listens", "{0} 未说明 {1} 的监听地址")                                                                    \
  X(some_not_imported, "{0} of {1} files could not be imported", "{1} 个文件中有 {0} 个无法导入")

// What is said about invitations, and the first start of a patient or a doctor.
#define CADUCEUS_INVITATION_PHRASES(X)                                                                                                    \
  /* What the desk sees when it invites. */                                                                                               \
  X(invited_until, "{0} can enrol until {1} with this invitation:", "{0} 可在 {1} 之前凭此邀请码开始使用：")                              \
  X(invited_by_file, "It is also in the file {0}.", "邀请码也已存入文件 {0}。")                                                           \
  X(invited_once, "It works once, and anyone who has it can enrol under this name: give it only to the person invited.",                  \
    "邀请码仅可使用一次，先得到者即可以此身份开始使用：请勿交给他人。")                                                                   \
  X(invited_runs, "On the newcomer's own computer: caduceus {0} start INVITATION", "请对方在自己的电脑上运行：caduceus {0} start 邀请码") \
  X(invited_alone, "--known-as and --born apply only to patients", "--known-as、--born 仅用于患者")                                       \
  X(invited_to_file,                                                                                                                      \
    "this hospital has not joined a network yet, so it cannot store names: use --out to create a token for caduceus enrol",               \
    "本院尚未加入网络：不登记姓名，只能用 --out 发放用于 caduceus enrol 的注册码文件")                                                    \
  X(invited_name_lost, "the name could not be saved, so nobody was invited: {0}", "姓名未能保存，因此未发出邀请：{0}")                    \
  /* As whom the desk knows patients. */                                                                                                  \
  X(known_as_born, "{0}, born {1}", "{0}，{1} 出生")                                                                                      \
  X(known_as, "{0} is known here as {1}", "{0} 在本院登记为 {1}")                                                                         \
  X(the_patients_name, "the patient's name", "患者姓名")                                                                                  \
  /* The invitation that a newcomer gives. */                                                                                             \
  X(the_invitation, "the invitation", "邀请码")                                                                                           \
  X(invitation_no_file, "there is no file {0}, and this is not the text of an invitation either", "没有文件 {0}，这也不是邀请码")         \
  X(invitation_is_token, "{0} is an enrolment token, which only gets keys (caduceus enrol): ask your hospital for an invitation",         \
    "{0} 是注册码文件，只能用于获取密钥（caduceus enrol）：请向您的医院索取邀请码")                                                       \
  X(invitation_for_doctor, "this invitation is for a doctor: use it with caduceus doctor start",                                          \
    "这是给医生的邀请码：请用 caduceus doctor start")                                                                                     \
  X(invitation_for_patient, "this invitation is for a patient: use it with caduceus patient start",                                       \
    "这是给患者的邀请码：请用 caduceus patient start")                                                                                    \
  /* The start, step by step. */                                                                                                          \
  X(start_new_passphrase, "choose a passphrase (it cannot be recovered if you forget it): ", "请设置口令（遗忘后无人能找回）：")          \
  X(start_where, "choose a folder for your data with --dir", "您的文件夹放在哪里？请用 --dir 指定")                                       \
  X(start_enrols, "getting your keys …", "正在获取您的密钥……")                                                                            \
  X(start_asks, "getting the network's addresses from {0} …", "正在向 {0} 询问各方的地址……")                                              \
  X(start_registers, "opening your account …", "正在开立您的账户……")                                                                      \
  X(start_visits, "linking to {0} …", "正在 {0} 办理首次就诊登记……")                                                                      \
  X(start_done_patient, "Setup is complete: {0} is linked, and will send you your records. They are kept in {1}.",                        \
    "一切就绪：{0} 已认识您，会将病历发给您。您的病历保存在 {1}。")                                                                       \
  X(start_done_doctor, "Setup is complete: you work for {0} until {1}. Your folder is {2}.",                                              \
    "一切就绪：您在 {0} 的工作证有效期至 {1}。您的文件夹是 {2}。")                                                                        \
  X(start_next, "Next, run: caduceus {0} serve --dir {1}", "接下来请运行：caduceus {0} serve --dir {1}")                                  \
  /* What went wrong. */                                                                                                                  \
  X(start_visit_instead,                                                                                                                  \
    "you already have a wallet in {0}, and need no other invitation. To add {1}, run: caduceus patient visit --dir {0} --hospital {1}",   \
    "您此前已在 {0} 开始使用，无需新的邀请码。要到 {1} 就诊，请运行：caduceus patient visit --dir {0} --hospital {1}")                    \
  X(start_hospital_silent, "{0} did not send the network's addresses. Try again later: setup will resume from here.\n{1}",                \
    "{0} 未能告知其他各方的地址。请稍后重试：会从此处继续。\n{1}")                                                                        \
  X(start_bad_genesis, "the hospital's network configuration", "医院所述的网络信息")                                                      \
  X(start_other_network, "ALARM: {0} is not in the network that your invitation names. Do not continue; contact its front desk",          \
    "警报：{0} 所在的网络与邀请码不符。请停止操作，并向该院服务台询问")
