//go:build php

/* Where a job or a lock comes from: a page or a command. Only the node knows whether that is a job. */
#include "base.h"

#include "link.h"
#include "origin.h"
#include "page.h"

static void origin_add(pogo_origin *o, const char *p, size_t len) {
  len = MIN(len, sizeof o->text - o->len);
  memcpy(o->text + o->len, p, len);
  o->len += len;
}

static void describe_page(pogo_origin *o, const char *method, const char *uri) {
  origin_add(o, ZEND_STRL("page "));
  origin_add(o, method, strlen(method));
  origin_add(o, ZEND_STRL(" "));
  if (uri) {
    origin_add(o, uri, strcspn(uri, "?#"));
  }
}

static void describe_script(pogo_origin *o, const char *path) {
  origin_add(o, ZEND_STRL("command "));
  if (path) {
    const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;
    origin_add(o, name, strlen(name));
  }
}

static bool in_page(void) {
#ifdef POGO_STATIC
  return SG(request_info).request_method && pogo_in_page(); /* a worker's script runs in a request, too */
#else
  return SG(request_info).request_method;
#endif
}

static void describe(pogo_origin *o) {
  const sapi_request_info *request = &SG(request_info);
  if (!in_page()) {
    describe_script(o, request->path_translated);
    return;
  }

  char *asked = sapi_getenv(ZEND_STRL("REQUEST_URI")); /* in php-fpm, request_uri names the script */
  describe_page(o, request->request_method, asked ? asked : request->request_uri);
  if (asked) efree(asked);
}

pogo_request *pogo_with_origin(pogo_request *r, pogo_origin *o) {
  o->len = 0;
  describe(o);
  r->field[r->n++] = pogo_bytes(o->text, o->len);
  return r;
}
