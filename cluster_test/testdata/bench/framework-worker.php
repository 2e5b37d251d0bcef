<?php
// A worker that has booted Laravel and made a page with it, and says so.
set_include_path('/usr/share/php');
require __DIR__ . '/../../../bench/web/laravel/boot.php';
$status = $kernel->handle(Illuminate\Http\Request::create('/'))->getStatusCode();
file_put_contents(sys_get_temp_dir() . '/booted', "$status\n", FILE_APPEND);

require __DIR__ . '/queue-worker.php';
