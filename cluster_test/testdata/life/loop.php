<?php

declare(strict_types=1);

// A loop like Octane's, which works on between two requests. LIFE chooses a way to misbehave.

require __DIR__ . '/shop.php';

started();
while (getenv('LIFE') === 'gated' && file_exists(getenv('E2E_RECORD') . '/hold')) {
    usleep(1000);
    clearstatcache();
}

if (getenv('LIFE') === 'full') {
    ini_set('memory_limit', (string) memory_get_usage(true));
}

$request = null;
$handler = function () use (&$request): void {
    $request = [parse_url($_SERVER['REQUEST_URI'], PHP_URL_PATH), $_GET['id'] ?? ''];
    echo answer(...$request);
    if ($request[0] === '/exit') {
        exit;
    }
};

while (($more = frankenphp_handle_request($handler)) || getenv('LIFE') === 'deaf') {
    if ($more) {
        terminate(...$request);
    }
}
while (getenv('LIFE') === 'endless') {
    sleep(1);
}
if (getenv('LIFE') === 'slow') {
    sleep(2);
}
note('left ' . getmypid());
