<?php
$_SERVER['WRITTEN'] = 'so that it is a copy';
$calls = 0;
while (frankenphp_handle_request(function () use (&$calls) {
    ob_start();
    echo $_SERVER['POGO_SCHEDULE'], ' ', $_SERVER['POGO_SCHEDULED_AT'], ' ', func_num_args(), ' ', ++$calls;
    if ($_SERVER['POGO_SCHEDULE'] === 'stuck') {
        sleep(600);
    }
    if ($calls === 2) {
        // As Symfony's Process starts one.
        $env = ['POGO_SCHEDULED_AT' => 'child'] + getenv();
        $child = proc_open([getenv('PHP_BINARY'), 'script.php'], [1 => ['pipe', 'w']], $pipes, __DIR__, $env);
        echo ' ', stream_get_contents($pipes[1]);
    }
    if ($calls === 3) {
        throw new RuntimeException('the third');
    }
})) {}
