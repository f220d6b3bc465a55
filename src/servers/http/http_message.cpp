#include "servers/http/http_message.h"

#include <algorithm>
#include <boost/url/encode.hpp>
#include <boost/url/pct_string_view.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

namespace caduceus {
namespace {

template <class Body>
HttpResponse response_of(unsigned status, std::string type, Body body) {
  const auto held = std::make_shared<const Body>(std::move(body));
  const std::string_view view(reinterpret_cast<const char*>(held->data()), held->size());
  return {status, {{"Content-Type", std::move(type)}}, view, held};
}

}  // namespace

std::string_view HttpRequest::header(std::string_view name) const {
  const auto found = headers.find(name);
  return found == headers.end() ? std::string_view() : found->second;
}

std::optional<std::string> HttpRequest::argument(std::string_view name) const {
  for (std::string_view rest = query; !rest.empty();) {
    const std::string_view one = rest.substr(0, rest.find('&'));
    rest.remove_prefix(std::min(rest.size(), one.size() + 1));
    const std::size_t equals = std::min(one.size(), one.find('='));
    if (one.substr(0, equals) == name) return percent_decoded(one.substr(std::min(one.size(), equals + 1)));
  }
  return std::nullopt;
}

HttpResponse HttpResponse::of(unsigned status, std::string type, std::string body) {
  return response_of(status, std::move(type), std::move(body));
}

HttpResponse HttpResponse::of(unsigned status, std::string type, Bytes body) {
  return response_of(status, std::move(type), std::move(body));
}

std::vector<std::string_view> cookies_named(std::string_view name, std::string_view header) {
  std::vector<std::string_view> found;
  while (!header.empty()) {
    std::string_view one = header.substr(0, header.find(';'));
    header.remove_prefix(std::min(header.size(), one.size() + 1));
    while (one.starts_with(' ')) one.remove_prefix(1);
    const std::size_t equals = one.find('=');
    if (equals != std::string_view::npos && one.substr(0, equals) == name) found.push_back(one.substr(equals + 1));
  }
  return found;
}

std::string_view reason_of(unsigned status) {
  switch (status) {
    case 200: return "OK";
    case 201: return "Created";
    case 202: return "Accepted";
    case 206: return "Partial Content";
    case 303: return "See Other";
    case 304: return "Not Modified";
    case 400: return "Bad Request";
    case 401: return "Unauthorized";
    case 403: return "Forbidden";
    case 404: return "Not Found";
    case 405: return "Method Not Allowed";
    case 406: return "Not Acceptable";
    case 409: return "Conflict";
    case 410: return "Gone";
    case 412: return "Precondition Failed";
    case 413: return "Content Too Large";
    case 415: return "Unsupported Media Type";
    case 416: return "Range Not Satisfiable";
    case 422: return "Unprocessable Content";
    case 429: return "Too Many Requests";
    case 431: return "Request Header Fields Too Large";
    case 500: return "Internal Server Error";
    case 503: return "Service Unavailable";
    case 507: return "Insufficient Storage";
    default: return "";
  }
}

std::optional<std::string> percent_decoded(std::string_view text) {
  const auto checked = boost::urls::make_pct_string_view({text.data(), text.size()});
  if (!checked) return std::nullopt;
  std::string decoded = checked->decode();
  if (decoded.find('\0') != std::string::npos) return std::nullopt;
  return decoded;
}

std::string percent_encoded(std::string_view text) {
  boost::urls::encoding_opts options;
  options.lower_case = true;
  return boost::urls::encode({text.data(), text.size()}, boost::urls::unreserved_chars, options);
}

}  // namespace caduceus
