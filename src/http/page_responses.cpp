#include "http/page_responses.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "client/operation/report.h"
#include "http/page_assets.h"

namespace caduceus {
namespace {

// Returns a page of a title and lines in both languages, which needs no script and no style. The texts are ours.
HttpResponse plain_page(unsigned status, Phrase title, std::initializer_list<Phrase> lines, const std::string& head = "") {
  std::string page =
      "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n" + head +
      "<title>Caduceus</title>\n";
  for (const Language language : {Language::english, Language::chinese}) {
    page +=
        std::string("<section lang=\"") + (language == Language::english ? "en" : "zh") + "\">\n<h1>" + say(language, title) + "</h1>\n";
    for (const Phrase line : lines) {
      const bool is_link = line == Phrase::page_to_first;
      page += (is_link ? "<p><a href=\"/\">" : "<p>") + say(language, line) + (is_link ? "</a></p>\n" : "</p>\n");
    }
    page += "</section>\n";
  }
  return HttpResponse::of(status, "text/html; charset=utf-8", std::move(page));
}

}  // namespace

Language asked_language(const HttpRequest& request, Language otherwise) {
  const std::string_view asked = request.header("accept-language");
  const std::size_t chinese = asked.find("zh"), english = asked.find("en");
  if (chinese == english) return otherwise;
  return chinese < english ? Language::chinese : Language::english;
}

HttpResponse json_response(const nlohmann::json& body) { return HttpResponse::of(200, "application/json", json_line(body)); }

HttpResponse problem(unsigned status, const std::string& detail) {
  const nlohmann::json body{{"type", "about:blank"}, {"title", reason_of(status)}, {"status", status}, {"detail", detail}};
  return HttpResponse::of(status, "application/problem+json", json_line(body));
}

HttpResponse asset_response(std::string_view face, const HttpRequest& request, Language language) {
  const PageAsset* const asset = find_asset(face, request.path);
  if (asset == nullptr) return plain_page(404, Phrase::page_not_here, {Phrase::page_to_first});
  const std::string tag = "\"" + std::string(asset->tag) + "\"";
  HttpResponse response;
  response.headers = {{"ETag", tag}, {"Cache-Control", "no-cache"}, {"Vary", "Accept-Encoding"}};
  if (request.header("if-none-match").find(tag) != std::string_view::npos) {
    response.status = 304;
    return response;
  }
  const std::string_view accepted = request.header("accept-encoding");
  if (!accepted.empty() && accepted.find("gzip") == std::string_view::npos && accepted.find('*') == std::string_view::npos) {
    return problem(406, say(language, Phrase::page_needs_gzip));
  }
  response.headers.emplace_back("Content-Type", asset->type);
  const bool is_brotli = !asset->brotli.empty() && accepted.find("br") != std::string_view::npos;
  response.headers.emplace_back("Content-Encoding", is_brotli ? "br" : "gzip");
  response.body = is_brotli ? asset->brotli : asset->gzip;
  return response;
}

HttpResponse how_to_get_in(const HttpRequest& request) {
  // A browser keeps the cookie back when another site led here, as a link in a mail does. The page asks again by
  // itself, and then there is a cookie or none.
  const bool is_led_here = request.header("sec-fetch-site") == "cross-site";
  const std::string again = is_led_here ? "<meta http-equiv=\"refresh\" content=\"0; url=/\">\n" : "";
  return plain_page(401, Phrase::page_how_in, {Phrase::page_how_in_more}, again);
}

HttpResponse secured(HttpResponse response) {
  const auto add = [&](const std::string& name, const std::string& value) {
    if (std::ranges::find(response.headers, name, &std::pair<std::string, std::string>::first) == response.headers.end()) {
      response.headers.emplace_back(name, value);
    }
  };
  add("Content-Security-Policy", "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'");
  add("Cache-Control", "no-store");
  add("Cross-Origin-Opener-Policy", "same-origin");
  add("Cross-Origin-Resource-Policy", "same-origin");
  add("Permissions-Policy", "camera=(self), microphone=(), geolocation=()");
  add("Referrer-Policy", "no-referrer");
  add("X-Content-Type-Options", "nosniff");
  return response;
}

}  // namespace caduceus
