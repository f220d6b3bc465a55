// Holds what is said about the pages and `caduceus try` (phrases.h).
#pragma once

#define CADUCEUS_PAGE_PHRASES(X)                                                                                                                                                                                 \
  /* What a hospital's node says when it begins. */                                                                                                                                                              \
  X(node_ports, "ports of SUP, MED, records", "SUP、MED 和病历的端口")                                                                                                                                           \
  /* Where the pages are. */                                                                                                                                                                                     \
  X(page_link, "your page", "您的页面")                                                                                                                                                                          \
  X(page_welcomes, "Nobody has begun in {0} yet. Open this page, and give it your invitation.",                                                                                                                  \
    "{0} 中尚无账户。请打开下面的页面，输入您的邀请码。")                                                                                                                                                        \
  X(page_link_file, "the link to the desk's pages is in", "工作台页面的链接位于")                                                                                                                                \
  X(page_link_works_once, "The link works once. The next one is always in {0}.", "此链接只能使用一次，新的链接始终在 {0} 中。")                                                                                  \
  X(page_port_taken, "port {0} of this computer cannot be had: {1}. Leave --port out, or choose another one",                                                                                                    \
    "无法使用本机端口 {0}：{1}。请去掉 --port，或换一个端口")                                                                                                                                                    \
  X(page_ends, "Ending when the work at hand is done; Ctrl-C ends at once.", "正在完成手头的工作，随后结束；按 Ctrl-C 可立即结束。")                                                                             \
  /* Who has no key to them. */                                                                                                                                                                                  \
  X(page_how_in, "This page opens by a link that works once", "此页面须通过一次性链接打开")                                                                                                                      \
  X(page_how_in_more,                                                                                                                                                                                            \
    "The program that shows the page printed the link when it began. If that one was used, a new link is in the file page-link, in " "the folder that the program was given by --dir. Open it in this browser.", \
    "显示此页面的程序在启动时给出了链接。如果该链接已用过，新的链接在 page-link 文件中，该文件位于程序的 --dir 文件夹内。请在本浏览" "器中打开它。")                                                             \
  X(page_not_here, "There is no such page", "没有这个页面")                                                                                                                                                      \
  X(page_to_first, "To the first page", "返回首页")                                                                                                                                                              \
  /* Requests that are refused. */                                                                                                                                                                               \
  X(page_foreign, "this came from another site, or by another address than the page's: open the page by its own link",                                                                                           \
    "此请求来自其他网站或其他地址：请用页面自己的链接打开")                                                                                                                                                      \
  X(page_who_asks, "this browser has not opened the page's link yet, or too long ago: open the link that is in the file page-link",                                                                              \
    "本浏览器尚未打开页面链接，或链接已过期：请打开 page-link 文件中的链接")                                                                                                                                     \
  X(page_unknown_request, "there is nothing under {0}", "{0} 下没有内容")                                                                                                                                        \
  X(page_wrong_method, "{0} is asked for by {1}", "{0} 须用 {1} 请求")                                                                                                                                           \
  X(page_wants_type, "the body has to be {0}", "请求内容的类型须为 {0}")                                                                                                                                         \
  X(page_needs_gzip, "pages are sent as gzip: allow that by Accept-Encoding", "页面以 gzip 发送：请在 Accept-Encoding 中允许")                                                                                   \
  X(page_malformed, "this is no HTTP request that can be understood", "无法理解此 HTTP 请求")                                                                                                                    \
  X(page_too_long, "this is too long: at most {0} bytes", "内容过长：最多 {0} 字节")                                                                                                                             \
  X(page_header_too_long, "the request's header is too long", "请求头过长")                                                                                                                                      \
  X(page_no_room, "the file could not be kept: {0}", "无法保存文件：{0}")                                                                                                                                        \
  X(page_too_much, "too much waits to be done: try again in a moment", "等待处理的请求过多：请稍后再试")                                                                                                         \
  X(page_stops, "the program is ending", "程序正在结束")                                                                                                                                                         \
  /* Inputs that are refused. */                                                                                                                                                                                 \
  X(page_wants_object, "the body has to be one JSON object", "请求内容须为一个 JSON 对象")                                                                                                                       \
  X(page_unknown_key, "\"{0}\" is not known here", "此处没有“{0}”")                                                                                                                                              \
  X(page_meant_key, "\"{0}\" is not known here: did you mean \"{1}\"?", "此处没有“{0}”：是否指“{1}”？")                                                                                                          \
  X(page_key_missing, "\"{0}\" is missing: {1}", "缺少“{0}”：{1}")                                                                                                                                               \
  X(page_wants_flag, "\"{0}\" has to be true or false", "“{0}”须为 true 或 false")                                                                                                                               \
  X(page_wants_text, "\"{0}\" has to be a text", "“{0}”须为文本")                                                                                                                                                \
  X(page_wants_list, "\"{0}\" has to be a list", "“{0}”须为列表")                                                                                                                                                \
  X(page_wants_number, "\"{0}\" has to be a whole number from {1} to {2}", "“{0}”须为 {1} 至 {2} 的整数")                                                                                                        \
  X(page_wants_choice, "\"{0}\" has to be one of these: {1}", "“{0}”须为以下之一：{1}")                                                                                                                          \
  X(page_wants_count, "\"{0}\" takes {1} to {2} values", "“{0}”须有 {1} 至 {2} 个值")                                                                                                                            \
  X(page_key_needs, "\"{0}\" needs \"{1}\", too", "使用“{0}”时还须提供“{1}”")                                                                                                                                    \
  X(page_key_excludes, "\"{0}\" and \"{1}\" do not go together", "“{0}”与“{1}”不能同时使用")                                                                                                                     \
  X(page_no_file, "\"{0}\" names no file that was sent here in the last hour: choose the file again",                                                                                                            \
    "“{0}”不是最近一小时内发送到此处的文件：请重新选择文件")                                                                                                                                                     \
  X(page_bad_name, "\"{0}\" is no plain file name: it may have no /, and does not begin with a dot",                                                                                                             \
    "“{0}”不是普通的文件名：不能含有 /，也不能以点开头")
