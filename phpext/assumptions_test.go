package phpext

import "testing"

// assumption is something that a host relies on, and that FrankenPHP does not promise.
type assumption struct {
	that   string
	usedBy string
	checks []check
}

// assumptions is the whole list. A new version of FrankenPHP that passes all checks needs no further reading.
var assumptions = []assumption{
	// ---- The hand-over: PHP's thread takes its pages itself. ----
	{
		that:   "five functions of Go that C calls have these types",
		usedBy: "ext/turn.c",
		checks: []check{
			goType("go_frankenphp_before_script_execution", "func(C.uintptr_t) *C.char"),
			goType("go_frankenphp_after_script_execution", "func(C.uintptr_t, C.int)"),
			goType("go_frankenphp_worker_handle_request_start", "func(C.uintptr_t, *C.zval) C.bool"),
			goType("go_frankenphp_finish_worker_request", "func(C.uintptr_t, *C.zval)"),
			goType("go_frankenphp_finish_php_request", "func(C.uintptr_t)"),
		},
	},
	{
		that:   "a thread calls Go before each script, and after its shutdown functions, also after a fatal error",
		usedBy: "ext/turn.c",
		checks: []check{
			cOrder("php_thread", "go_frankenphp_before_script_execution(", "php_request_startup(",
				"php_request_shutdown(", "go_frankenphp_after_script_execution(", "continue;",
				"php_execute_script(", "php_request_shutdown(", "go_frankenphp_after_script_execution(", "zend_catch",
				"go_frankenphp_after_script_execution("),
			cCalls("go_frankenphp_before_script_execution", 1),
			cCalls("go_frankenphp_after_script_execution", 3),
		},
	},
	{
		that:   "it opens a file only to see whether a script can run, and PHP runs a script that is not open yet",
		usedBy: "ext/turn.c",
		checks: []check{
			cCalls("zend_stream_open", 1),
			cOrder("open_primary_script", "zend_stream_open(file_handle)", "if (EXPECTED(result == SUCCESS)) { return true; }"),
			testedBy("TestE2EAScriptThatHasGone"),
		},
	},
	{
		that: "frankenphp_handle_request calls Go before and after the callback, and returns false only without a " +
			"request. It passes on a fatal error",
		usedBy: "ext/turn.c, ext/web.c",
		checks: []check{
			cOrder("frankenphp_handle_request", "go_frankenphp_worker_handle_request_start(",
				"if (frankenphp_worker_request_startup() == FAILURE) { zend_bailout(); }",
				"if (!has_request) { RETURN_FALSE; }",
				"zend_call_function(", "frankenphp_worker_request_shutdown(", "go_frankenphp_finish_worker_request(",
				"RETURN_TRUE"),
			cCount("frankenphp_handle_request", "RETURN_FALSE", 1),
			cCalls("go_frankenphp_worker_handle_request_start", 1),
			cCalls("go_frankenphp_finish_worker_request", 1),
			testedBy("TestE2EFormThatExhaustsTheMemory"),
		},
	},
	{
		that:   "fastcgi_finish_request calls Go when it has written the whole answer",
		usedBy: "ext/turn.c",
		checks: []check{
			cOrder("frankenphp_finish_request", "php_output_end_all(", "php_header(", "go_frankenphp_finish_php_request("),
			cCalls("go_frankenphp_finish_php_request", 1),
		},
	},
	{
		that:   "a worker's request may be finished before PHP has seen it, and the script then gets false",
		usedBy: "ext/turn.c, pages.go",
		checks: []check{testedBy("TestE2EPageWorkersOutliveReloads")},
	},
	{
		that:   "these private names have these types",
		usedBy: "inbox.go",
		checks: []check{
			goType("phpThreads", "[]*phpThread"),
			goType("newContextFromRequest",
				"func(*http.Request, http.ResponseWriter, *Server, ...RequestOption) (*frankenPHPContext, error)"),
			goType("frankenPHPContext.validate", "func() error"),
			goType("RequestOption", "func(*frankenPHPContext) error"),
			goType("frankenPHPContext.worker", "*worker"),
			goType("worker.threads", "[]*phpThread"),
			goType("phpThread.requestChan", "chan *frankenPHPContext"),
		},
	},
	{
		that: "ServeHTTP, which pages bypass, only makes a context, validates it and sends it to a thread. A new " +
			"check or clean-up there must be added to inbox.put",
		usedBy: "inbox.go",
		checks: []check{
			goUnchanged("Server.ServeHTTP", "9f7565b55745"),
			goUnchanged("worker.handleRequest", "a5bd31f8b35a"),
			goUnchanged("handleRequestWithRegularPHPThreads", "7cbf2e93abe8"),
		},
	},
	{
		that:   "a Server that Init has not got still gives a context its root and its logger",
		usedBy: "inbox.go, pages.go",
		checks: []check{
			goHas("newContextFromRequest", "logger: s.logger"),
			goHas("newContextFromRequest", "documentRoot: s.root"),
			testedBy("TestE2EOneLineAnAttempt"),
		},
	},
	{
		that:   "a thread receives its requests from its own requestChan, which nothing replaces",
		usedBy: "inbox.go",
		checks: []check{
			goHas("regularThread.waitForRequest", "<-handler.thread.requestChan:"),
			goHas("workerThread.waitForWorkerRequest", "<-handler.thread.requestChan:"),
			goNever("requestChan = "),
		},
	},
	{
		that:   "after its first request, a thread has nothing to do before it waits that cannot be done afterwards",
		usedBy: "ext/turn.c",
		checks: []check{
			goUnchangedUntilSelect("regularThread.waitForRequest", "15433b02deee"),
			goUnchangedUntilSelect("workerThread.waitForWorkerRequest", "7f60905380da"),
			goHas("regularThread.beforeScriptExecution", "case state.Ready: return handler.waitForRequest()"),
		},
	},

	// ---- The start: PHP is started before Go, and hosts are forked from it. ----
	{
		that:   "the module of the SAPI is a writable global, and its startup runs once, between these steps",
		usedBy: "ext/parent.c",
		checks: []check{
			cHas("} sapi_module_struct frankenphp_sapi_module = {"),
			cOrder("php_main", "sapi_startup(&frankenphp_sapi_module)", "frankenphp_sapi_module.ini_entries =",
				"frankenphp_sapi_module.startup(&frankenphp_sapi_module)", "go_frankenphp_main_thread_is_ready("),
			cCalls("php_module_startup", 1),
			cCount("frankenphp_startup", "go_", 0),
		},
	},

	// ---- What a host changes in a request. ----
	{
		that:   "these C names have these types",
		usedBy: "ext/host.c, ext/variables.c",
		checks: []check{
			cTypes("void frankenphp_add_to_prepared_env", "char *", "size_t", "char *", "size_t", "size_t"),
			cTypes("void frankenphp_register_variable_safe", "char *", "char *", "size_t", "zval *"),
			cHas("; HashTable *main_thread_env = NULL;"),
			cHas("} bool should_filter_var = 0;"),
		},
	},
	{
		that:   "$_SERVER shares the strings of the environment, so a visitor's variables can be told from those",
		usedBy: "ext/variables.c",
		checks: []check{cOrder("frankenphp_register_server_vars", "zend_hash_copy(ht, main_thread_env, NULL)")},
	},
	{
		that:   "a worker's request starts the module filter after the superglobals, and never starts zlib",
		usedBy: "ext/web.c",
		checks: []check{
			cHas(`MODULES_TO_RELOAD[] = { "filter",`),
			cOrder("frankenphp_worker_request_startup", "frankenphp_reset_super_globals(", "MODULES_TO_RELOAD",
				"request_startup_func("),
			cNever(`"zlib"`),
			testedBy("TestE2EWebWorkerLeaksNothing"),
		},
	},
	{
		that:   "it sets a worker's error handler aside while PHP reads a request",
		usedBy: "ext/web.c",
		checks: []check{
			cOrder("frankenphp_worker_request_startup", "ZVAL_UNDEF(&EG(user_error_handler))", "sapi_activate(",
				"frankenphp_reset_super_globals(", "ZVAL_COPY_VALUE(&EG(user_error_handler),"),
			testedBy("TestE2ERequest"),
		},
	},
	{
		that:   "a worker's request ends with the SAPI's deactivate",
		usedBy: "ext/web.c",
		checks: []check{cOrder("frankenphp_worker_request_shutdown", "php_output_end_all(", "sapi_deactivate(")},
	},
	{
		that:   "the status of an answer is taken from PHP's globals",
		usedBy: "ext/status.c",
		checks: []check{cOrder("frankenphp_send_headers", "SG(sapi_headers).http_response_code", "go_write_headers(")},
	},
	{
		that:   "only the SAPI reads a body and flushes, so a host can do both after fastcgi_finish_request",
		usedBy: "ext/turn.c, ext/echo.c",
		checks: []check{
			cCalls("go_read_post", 1),
			cCalls("go_sapi_flush", 1),
			testedBy("TestE2ERequestsInTurn"),
		},
	},
	{
		that:   "PHP's own messages are logged with this attribute, and printed text without it",
		usedBy: "output.go, webworker.go",
		checks: []check{goHas("go_log", `"syslog_level"`), testedBy("TestE2EWebWorkerDoesNotStart")},
	},
	{
		that:   "it replaces getenv and putenv when its module starts, and ours comes later",
		usedBy: "ext/variables.c",
		checks: []check{
			cHas("->handler = ZEND_FN(frankenphp_putenv);"),
			cHas("->handler = ZEND_FN(frankenphp_getenv);"),
			testedBy("TestMarksOfAWorkerAreNotInItsEnvironment"),
			testedBy("TestChildrenOfAJobSeeItsPutenv"),
		},
	},
	{
		that:   "without a split and a path, it runs the document root as the script",
		usedBy: "jobs.go",
		checks: []check{testedBy("TestScriptMayHaveAnyName")},
	},
	{
		that:   "its metrics say when a worker script has asked, and whether one has ended before that",
		usedBy: "webworker.go",
		checks: []check{
			goHas("workerThread.waitForWorkerRequest", "metrics.ReadyWorker("),
			goHas("tearDownWorkerScript", "if handler.isBootingScript { metrics.StopWorker(worker.name, StopReasonBootFailure)"),
			testedBy("TestE2EWebWorkerCrashes"),
		},
	},

	// ---- What FrankenPHP does for its own server, and a host uses or undoes. ----
	{
		that:   "this signal has a handler that does nothing, and the next one is free",
		usedBy: "ext/interrupt.c",
		checks: []check{
			cHas("#define FRANKENPHP_KILL_SIGNAL (SIGRTMIN + 3)"),
			cHas("frankenphp_kill_signal_handler(int sig) { (void)sig; }"),
			cNever("SIGRTMIN + 4"),
		},
	},
	{
		that:   "it blocks three signals, SIGURG and SIGPIPE, and has the children of a script killed with their parent",
		usedBy: "ext/children.c",
		checks: []check{
			cCount("frankenphp_fill_cli_signal_set", "sigaddset(", 3),
			cCalls("sigaddset", 6),
			cOrder("php_thread", "sigaddset(&preemption, SIGURG)", "php_request_startup("),
			testedBy("TestChildrenGetAlarms"),
			testedBy("TestChildOutlivesItsHost"),
		},
	},
	{
		that:   "the warnings that a host drops begin as it expects",
		usedBy: "host.go",
		checks: []check{
			goSays("`ZTS is not enabled"), goSays(`"unexpected termination`), goSays(`"opcache restart scheduled`),
		},
	},
	{
		that:   "it replaces opcache_reset no later than before a script is compiled",
		usedBy: "ext/opcache.c",
		checks: []check{testedBy("TestOpcacheResetIsOpcachesOwn")},
	},
}

func TestFrankenPHPIsAsAssumed(t *testing.T) {
	source := readFrankenPHP(t)
	for _, a := range assumptions {
		for _, check := range a.checks {
			if err := check(source); err != nil {
				t.Errorf("%s: it is assumed that %s.\n%v", a.usedBy, a.that, err)
			}
		}
	}
}
