<?php

declare(strict_types=1);

use Illuminate\Contracts\Http\Kernel;
use Illuminate\Http\Request;

// Keeps one application for all requests, and resets what Octane resets.
require __DIR__ . '/../vendor/autoload.php';

$app = require __DIR__ . '/../bootstrap/app.php';

$serve = function () use ($app): void {
    $app->make(Kernel::class)->handle(Request::capture())->send();

    $app['auth']->forgetGuards();
    $app['session']->driver()->flush();
};

while (frankenphp_handle_request($serve)) {
    gc_collect_cycles();
}
