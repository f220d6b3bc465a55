// Holds everything that caduceus-reader says, in English and Chinese, and the exit status of each problem.
#pragma once

#include <string>

#include "core/base/language.h"

namespace caduceus::reader {

struct Message {
  const char* english;
  const char* chinese;

  [[nodiscard]] const char* in(Language language) const { return language == Language::chinese ? chinese : english; }
};

// Problem ends the program. Callers rely on its exit status (docs/readers.md).
struct Problem {
  int exit_status;
  Message message;
};

// Error is a problem with its untranslated detail: an option, a path, or the text of a library.
struct Error {
  Problem problem;
  std::string detail{};
};

constexpr Problem reader_failed{1, {"The reader failed. Unplug it, plug it in and try again.", "指纹仪出错。请重新插拔后再试。"}};
constexpr Problem cannot_write{
    1, {"The picture cannot be saved. Check the path, its permissions and the free space.", "无法保存图像。请检查路径、权限和剩余空间。"}};
constexpr Problem folder_not_empty{1,
                                   {"The folder is not empty. Choose a new one, so that different fingers are not mixed.",
                                    "文件夹不是空的。请另选一个新文件夹，以免混入其他指纹。"}};
constexpr Problem bad_option{
    2, {"An option or its value is not valid. See caduceus-reader --help.", "选项或其取值无效。请查看 caduceus-reader --help。"}};
constexpr Problem needs_one_mode{2,
                                 {"Give one of --out DIR, --stdout and --list. See caduceus-reader --help.",
                                  "请从 --out DIR、--stdout 和 --list 中选择一项。详见 caduceus-reader --help。"}};
constexpr Problem no_reader{3,
                            {"No fingerprint reader was found. Plug in a supported reader (see readers.md).",
                             "未找到指纹仪。请连接受支持的指纹仪（见 readers.md）。"}};
constexpr Problem no_pictures{4,
                              {"This reader matches fingers on its own chip and gives no pictures. Use another reader (see readers.md).",
                               "此指纹仪在芯片内比对指纹，不输出图像。请换用其他指纹仪（见 readers.md）。"}};
constexpr Problem no_finger{5,
                            {"No finger was read in time. Try again: touch the reader for a second, then lift the finger.",
                             "等待超时，未采集到指纹。请重试：将手指按在指纹仪上一秒，然后抬起。"}};
constexpr Problem no_permission{6,
                                {"You have no permission to use the reader. Ask an administrator to add the udev rule in readers.md.",
                                 "没有使用指纹仪的权限。请让管理员按 readers.md 添加 udev 规则。"}};
constexpr Problem reader_busy{6,
                              {"The reader is busy. Close other programs that use it, such as fprintd, and try again.",
                               "指纹仪正被占用。请关闭使用它的其他程序（如 fprintd）后重试。"}};

constexpr Message first_touch{"Touch the reader for a second, then lift the finger.", "请将手指按在指纹仪上一秒，然后抬起。"};
constexpr Message next_touch{"Touch it again with the same finger, then lift it.", "请用同一根手指再按一次，然后抬起。"};
constexpr Message swipe{"Swipe slowly across the reader, with the same finger each time.", "请将手指缓慢划过指纹仪，每次使用同一根手指。"};
constexpr Message retry_unclear{"The picture was not clear. Wipe the reader and try again.", "图像不清晰。请擦净指纹仪后重试。"};
constexpr Message retry_slower{"That was too short. Try again more slowly.", "动作太快。请放慢速度再试一次。"};
constexpr Message retry_centre{"Put the finger in the middle of the reader and try again.", "请将手指放在指纹仪中央再试一次。"};
constexpr Message retry_lift{"Lift the finger, then try again.", "请先抬起手指，再试一次。"};
constexpr Message saved{"The fingerprints are saved. Delete this folder after use: ", "指纹已保存。用完后请删除此文件夹："};
constexpr Message with_pictures{"gives pictures", "可输出图像"};
constexpr Message without_pictures{"gives no pictures and cannot be used", "不输出图像，无法使用"};

constexpr Message help{R"(Capture fingerprint pictures from a USB reader.

Usage: caduceus-reader --out DIR | --stdout | --list [OPTIONS]
  --out DIR      Save touches of one finger as DIR/touch_N.pgm. DIR must be new or empty.
  --stdout       Write one touch to standard output as binary PGM.
  --list         List the connected readers.
  --touches N    Number of touches for --out: 1 to 20 (default 4).
  --seconds N    Time to wait for each touch: 1 to 3600 (default 30).
  --lang en|zh   Language of messages (default: from the locale).
  --version      Show the version.
  --help         Show this help.

Exit status: 0 done; 1 other failure; 2 wrong usage; 3 no reader; 4 the reader gives no pictures;
5 no finger in time; 6 no permission, or the reader is busy.
)",
                       R"(从 USB 指纹仪采集指纹图像。

用法：caduceus-reader --out DIR | --stdout | --list [选项]
  --out DIR      多次采集同一根手指，保存为 DIR/touch_N.pgm。DIR 须为新文件夹或空文件夹。
  --stdout       采集一次，以二进制 PGM 格式写到标准输出。
  --list         列出已连接的指纹仪。
  --touches N    --out 的采集次数：1 至 20（默认 4）。
  --seconds N    每次采集的等待秒数：1 至 3600（默认 30）。
  --lang en|zh   提示语言（默认跟随系统设置）。
  --version      显示版本。
  --help         显示本帮助。

退出状态：0 成功；1 其他错误；2 用法错误；3 没有指纹仪；4 指纹仪不输出图像；
5 等待超时；6 没有权限或指纹仪被占用。
)"};

}  // namespace caduceus::reader
