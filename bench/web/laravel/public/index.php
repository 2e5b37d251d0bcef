<?php
// The page that is measured, for each request or as the worker.
require __DIR__ . '/../boot.php';

$page = static function () use ($app, $kernel): void {
    $request = Illuminate\Http\Request::capture();
    $kernel->terminate($request, $kernel->handle($request)->send());

    // What was this visitor's is not the next one's.
    $app['session']->driver()->flush();
    $app['cookie']->flushQueuedCookies();
    $app->forgetScopedInstances();
};
if (isset($_SERVER['FRANKENPHP_WORKER'])) {
    while (frankenphp_handle_request($page)) {
    }
} else {
    $page();
}
