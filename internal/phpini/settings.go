package phpini

// freeText lists the settings of PHP and its common extensions that hold a name, a password or a
// piece of text. "no" is a locale there, and "1|2" a password.
var freeText = []string{
	"SMTP", "arg_separator.input", "arg_separator.output", "docref_ext", "error_append_string",
	"error_prepend_string", "from", "highlight.comment", "highlight.default", "highlight.html", "highlight.keyword",
	"highlight.string", "intl.default_locale", "mbstring.substitute_character", "memcached.sess_prefix",
	"memcached.sess_sasl_password", "memcached.sess_sasl_username", "mysqli.default_host", "mysqli.default_pw",
	"mysqli.default_user", "odbc.default_db", "odbc.default_pw", "odbc.default_user", "redis.arrays.auth",
	"redis.clusters.auth", "sendmail_from", "session.cookie_path", "session.name", "session.upload_progress.name",
	"session.upload_progress.prefix", "syslog.ident", "user_agent", "xdebug.idekey", "xdebug.trigger_value",
}

// optional lists the settings in which "none" and "null" turn something off, as in open_basedir = none.
// Elsewhere they are words, as in session.cookie_samesite.
var optional = []string{
	"apc.mmap_file_mask", "apc.preload_path", "assert.callback", "auto_append_file", "auto_prepend_file", "browscap",
	"curl.cainfo", "default_charset", "default_mimetype", "disable_classes", "disable_functions", "display_errors",
	"doc_root", "docref_root", "error_log", "error_reporting", "ffi.preload", "input_encoding", "internal_encoding",
	"mail.force_extra_parameters", "mail.log", "max_execution_time", "mysqli.default_socket",
	"mysqli.local_infile_directory", "opcache.blacklist_filename", "opcache.error_log", "opcache.file_cache",
	"opcache.jit", "opcache.preload", "opcache.preload_user", "opcache.restrict_api", "open_basedir", "openssl.cafile",
	"openssl.capath", "output_buffering", "output_encoding", "output_handler", "request_order", "sendmail_path",
	"session.cache_limiter", "session.cookie_domain", "session.referer_check", "session.save_path", "sys_temp_dir",
	"unserialize_callback_func", "upload_tmp_dir", "user_dir", "user_ini.filename", "xdebug.log", "xdebug.mode",
	"zlib.output_compression", "zlib.output_handler",
}
