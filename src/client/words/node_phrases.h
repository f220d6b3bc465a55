// Holds what the commands of both chains' nodes say, and what is said of the files that every command reads
// (phrases.h).
#pragma once

#define CADUCEUS_NODE_PHRASES(X)                                                                                                      \
  /* Files. */                                                                                                                        \
  X(file_is_missing, "there is no file {0}", "没有文件 {0}")                                                                          \
  X(no_authority_here, "there is no authority in {0}: make one with caduceus pkg init --dir {0}",                                     \
    "{0} 中没有注册机构：请用 caduceus pkg init --dir {0} 创建")                                                                      \
  X(cannot_make, "cannot make {0}: {1}", "无法创建 {0}：{1}")                                                                         \
  /* Questions on the terminal. */                                                                                                    \
  X(nodes_passphrase, "the passphrase of the node's keys: ", "节点密钥的口令：")                                                      \
  X(miners_passphrase, "the passphrase of the miner's keys: ", "矿工密钥的口令：")                                                    \
  /* Labels of a node. */                                                                                                             \
  X(node_of, "node of", "节点属于")                                                                                                   \
  X(listens_on, "listening on", "监听地址")                                                                                           \
  X(its_port, "port", "端口")                                                                                                         \
  X(place_on_committee, "place on the committee", "在各医院中的席位")                                                                 \
  X(connected_to, "connected to", "已连接")                                                                                           \
  X(items_that_wait, "waiting for a block", "等待写入区块")                                                                           \
  X(light_client_of, "light client of", "轻客户端属于")                                                                               \
  X(nodes_to_ask, "nodes", "所询问的节点")                                                                                            \
  /* Labels of a block. */                                                                                                            \
  X(newest_block, "newest block", "最新区块")                                                                                         \
  X(oldest_block, "oldest block kept", "保留的最早区块")                                                                              \
  X(block_height, "height", "高度")                                                                                                   \
  X(its_height, "its height", "其高度")                                                                                               \
  X(its_hash, "its hash", "其哈希值")                                                                                                 \
  X(block_before, "the block before", "前一区块")                                                                                     \
  X(sup_view, "view", "轮次")                                                                                                         \
  X(state_root, "state root", "状态根")                                                                                               \
  X(revocation_root, "root of the revocation list", "撤销名单根")                                                                     \
  X(transaction_root, "transaction root", "交易根")                                                                                   \
  X(transactions_in_it, "transactions", "交易")                                                                                       \
  X(evidence_in_it, "evidence against hospitals", "针对医院的证据")                                                                   \
  X(observed_mblocks, "observed blocks of MED", "所见 MED 区块")                                                                      \
  X(anchored_mblock, "anchored block of MED", "MED 的最终区块")                                                                       \
  X(next_target, "target of the next block", "下一区块的难度目标")                                                                    \
  X(block_target, "target", "难度目标")                                                                                               \
  X(best_header, "height of the best header", "最佳区块头的高度")                                                                     \
  X(block_miner, "miner", "矿工")                                                                                                     \
  X(bundles_in_it, "bundles", "病历批次")                                                                                             \
  X(records_in_them, "records in them", "其中病历")                                                                                   \
  X(calls_in_it, "calls", "调用")                                                                                                     \
  X(slot_evidence, "evidence of signatures used twice", "重复签名的证据")                                                             \
  X(work_up_to_it, "work up to it, in hexadecimal", "累计工作量（十六进制）")                                                         \
  X(certified_by_block, "certified by SUP's block", "由此 SUP 区块确认")                                                              \
  /* Labels of what is proved. */                                                                                                     \
  X(the_transaction, "transaction", "交易")                                                                                           \
  X(taken_for_block, "taken, to be put into a block", "已接收，待写入区块")                                                           \
  X(as_of_block, "as of SUP's block", "截至 SUP 区块")                                                                                \
  X(as_of_anchored, "as of MED's anchored block", "截至 MED 的最终区块")                                                              \
  X(has_account, "has an account", "有账户")                                                                                          \
  X(opened_in_block, "opened in SUP's block", "开户所在 SUP 区块")                                                                    \
  X(public_key, "public key L", "公钥 L")                                                                                             \
  X(belongs_to, "belongs to", "属于")                                                                                                 \
  X(the_record, "record", "病历")                                                                                                     \
  X(written_by, "written by", "书写医生")                                                                                             \
  X(written_at, "written at", "书写时间")                                                                                             \
  X(proved_in_block, "proved to be in MED's block", "已证明位于 MED 区块")                                                            \
  X(blocks_on_top, "blocks on top", "其后的区块数")                                                                                   \
  X(is_anchored, "anchored", "已最终确认")                                                                                            \
  X(whose_identity, "identity", "身份")                                                                                               \
  X(it_is, "yes", "是")                                                                                                               \
  X(it_is_not, "no", "否")                                                                                                            \
  X(index_entries, "entries", "条目")                                                                                                 \
  X(its_keyslot, "lock of the index", "目录的锁")                                                                                     \
  X(keyslot_holders, "held by", "保管医院")                                                                                           \
  X(the_account, "account", "账户")                                                                                                   \
  X(is_there, "is there", "存在")                                                                                                     \
  X(bytes_in_entries, "bytes of these", "其中字节数")                                                                                 \
  X(entry_version, "version", "版本")                                                                                                 \
  X(sealed_entry, "sealed", "密文")                                                                                                   \
  /* Labels of both chains. */                                                                                                        \
  X(oldest_sblock, "oldest block of SUP", "SUP 最早的区块")                                                                           \
  X(sblocks_executed, "blocks of SUP executed again", "重新执行的 SUP 区块")                                                          \
  X(sup_transactions, "transactions of SUP", "SUP 的交易")                                                                            \
  X(sup_states, "states of SUP", "SUP 的状态")                                                                                        \
  X(sup_state_nodes, "nodes of SUP's states", "SUP 状态的节点")                                                                       \
  X(med_blocks, "blocks of MED", "MED 的区块")                                                                                        \
  X(med_state_nodes, "nodes of MED's states", "MED 状态的节点")                                                                       \
  X(has_anchored_block, "MED has the block that SUP anchored", "MED 含有 SUP 所确认的区块")                                           \
  X(bytes_of_file, "bytes of the file", "文件字节数")                                                                                 \
  /* How far long work is. */                                                                                                         \
  X(chain_right_up_to, "{0} is right up to block {1}", "{0} 核对至区块 {1}，无误")                                                    \
  X(written_up_to, "{0} is written up to block {1}", "{0} 已写出至区块 {1}")                                                          \
  X(light_progress, "block {0} {1}, anchored {2} {3}, {4} of {5} nodes", "区块 {0} {1}，最终区块 {2} {3}，已连接 {4}/{5} 个节点")     \
  X(answers_not, "does not answer", "无应答")                                                                                         \
  X(is_banned, "banned: {0}", "已停止往来：{0}")                                                                                      \
  X(height_and_work, "height {0}, work {1}", "高度 {0}，工作量 {1}")                                                                  \
  X(silent_so_often, ", silent {0} times", "，{0} 次无应答")                                                                          \
  /* What went wrong with a node that was asked. */                                                                                   \
  X(which_node, "which node? Give one: --node h2=HOST:PORT", "询问哪个节点？请给出一个：--node h2=HOST:PORT")                         \
  X(miner_listens_nowhere, "{0} does not say where a miner {1} listens: add it under \"miners\"",                                     \
    "{0} 中没有矿工 {1} 的地址：请加到 \"miners\" 之下")                                                                              \
  X(node_refuses, "the node refuses", "节点拒绝了请求")                                                                               \
  X(node_answers_otherwise, "the node answered what was not asked: is it the same release as this program?",                          \
    "节点答非所问：它与本程序是同一版本吗？")                                                                                         \
  X(node_of_other_network, "the node is of another network: {0}", "该节点属于另一个网络：{0}")                                        \
  X(nodes_block, "the node's block does not hold", "节点给出的区块无效")                                                              \
  X(nodes_proof, "the node's proof does not hold", "节点给出的证明无效")                                                              \
  X(commit_not_proved, "the node does not prove which block is committed", "节点未能证明哪个区块已确定")                              \
  X(node_keeps_few, "the node keeps no block below {0}: ask a hospital that keeps all",                                               \
    "该节点不保留 {0} 以前的区块：请询问保留全部区块的医院")                                                                          \
  X(other_block_committed, "the node's block {0} is not the one that it proves committed", "节点的区块 {0} 与其证明已确定的区块不符") \
  X(blocks_do_not_follow, "the node's blocks do not follow each other", "节点给出的区块不相连")                                       \
  X(nodes_have_it_not, "none of its nodes has that, or they keep it back", "所询问的节点都没有，或未予提供")                          \
  X(no_htxm, "\"{0}\" is no htxM: 64 hexadecimal digits", "“{0}”不是 htxM：应为 64 位十六进制数")                                     \
  X(no_entry_id, "\"{0}\" is no entry's id: 32 hexadecimal digits", "“{0}”不是条目编号：应为 32 位十六进制数")                        \
  X(unreadable_index, "a record on MED that is no emergency index", "MED 上的记录不是急诊目录")                                       \
  X(proof_of_what, "a proof of what? --account hospital:NAME, --account doctor:NAME, or --hospital NAME --doctor NAME",               \
    "证明什么？--account hospital:名称、--account doctor:名称，或 --hospital 名称 --doctor 名称")                                     \
  /* What went wrong with a chain, or with a file that has both. */                                                                   \
  X(no_node_ran, "{0} has no node of both chains that ever ran", "{0} 中没有运行过的双链节点")                                        \
  X(no_node_to_check, "{0} has no node that ever ran: name nodes to be asked, --med-node or --sup-node",                              \
    "{0} 中没有运行过的节点：请用 --med-node 或 --sup-node 指定要询问的节点")                                                         \
  X(node_has_run, "{0} is there already: import into a node that never ran", "{0} 已存在：只能导入从未运行过的节点")                  \
  X(chain_is_there, "there is a chain of {0} already: it is not replaced", "{0} 已有链数据：不会被替换")                              \
  X(no_committed_block, "SUP has no committed block here yet: let the node run for a while",                                          \
    "此处 SUP 尚无已确定的区块：请让节点运行一段时间")                                                                                \
  X(anchor_not_reached, "MED has not come to SUP's newest anchored block here: let the node run for a while",                         \
    "此处 MED 尚未到达 SUP 最新确认的区块：请让节点运行一段时间")                                                                     \
  X(block_is_lost, "the disk has lost MED's block {0}: restore the node, or import both chains",                                      \
    "磁盘上丢失了 MED 的区块 {0}：请恢复节点，或重新导入两条链")                                                                      \
  X(no_whole_snapshot, "{0} is no snapshot of both chains, or not all of one", "{0} 不是双链快照，或不完整")                          \
  X(snapshot_out_of_order, "this is no snapshot of both chains, or its parts are out of order", "这不是双链快照，或其内容次序有误")   \
  X(snapshot_of_other_network, "the snapshot is of another network: {0}", "该快照属于另一个网络：{0}")                                \
  X(snapshot_ends_elsewhere, "MED's blocks do not end with the one that SUP anchored, {0} of height {1}",                             \
    "MED 的区块未止于 SUP 所确认的区块 {0}（高度 {1}）")                                                                              \
  X(state_in_snapshot, "SUP's state in the snapshot", "快照中 SUP 的状态")                                                            \
  X(proof_in_snapshot, "the proof of SUP's block in the snapshot", "快照中 SUP 区块的证明")                                           \
  X(block_in_snapshot, "a block of MED in the snapshot", "快照中 MED 的区块")
