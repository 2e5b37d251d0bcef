<?php

// Visits the shop until it is ended: pogod php visitors.php HOST:PORT

declare(strict_types=1);

use Shop\Chance;
use Shop\Listener;

require __DIR__ . '/autoload.php';

$address = $argv[1] ?? '127.0.0.1:8080';

$listeners = [];
for ($i = 0; $i < 24; $i++) {
    $listeners[] = $listener = new Listener($address);
    $listener->subscribe('prices');
    $listener->subscribe(Chance::oneOf(['stock.LIS-1', 'stock.LIS-1', 'stock.BER-2', 'offers']));
    if ($i < 5) {
        $listener->subscribe('private-orders');
        $listener->subscribe('presence-support', user: 1 + $i % 3);
    } elseif ($i < 10) {
        $listener->subscribe('private-customer.' . Chance::customer()['id']);
    }
}

$post = stream_context_create(['http' => ['method' => 'POST', 'header' => 'Content-Length: 0']]);
for ($order = time() % 100_000, $visit = 0;; $visit++) {
    $path = match (true) {
        Chance::percent(35) => '/orders/' . ++$order,
        Chance::percent(70) => '/products/' . Chance::product()['sku'],
        Chance::percent(55) => '/carts',
        Chance::percent(50) => '/coupons/' . Chance::oneOf(['WELCOME', 'SPRING', 'SPRING']),
        Chance::percent(85) => '/register',
        default => '/exports',
    };
    // While PHP is reloaded or the node stops, a visit may come to nothing.
    @file_get_contents("http://$address$path", false, $post);
    $listeners[$visit % count($listeners)]->stay();

    // Two waves, of 3 and of 23 minutes, and a rush in every seventh minute.
    $perSecond = 2 + 0.5 * sin(time() / 29) + 0.8 * sin(time() / 220) + (time() % 420 < 45 ? 3 : 0);
    usleep((int) (mt_rand(300_000, 1_700_000) / $perSecond));
}
