<?php

// Writes orders to the database of the kind that its argument names, and is killed meanwhile.

declare(strict_types=1);

use Pogod\Tests\Outbox\Orders;
use Symfony\Component\Dotenv\Dotenv;
use Symfony\Component\Messenger\Stamp\TransportNamesStamp;

require 'vendor/autoload.php';
require __DIR__ . '/../../../tests/Outbox/Orders.php';

(new Dotenv())->bootEnv('.env');
$kernel = new App\Kernel('prod', false);
$kernel->boot();

$kind = $argv[1];
$shop = $kernel->getContainer()->get('shop');
$connection = ['sqlite' => $shop->db, 'mysql' => $shop->second, 'pgsql' => $shop->plain][$kind];
$send = fn (string $name) => $shop->send($name, new TransportNamesStamp($kind));

// Without an outbox, the messages wait here for the commit.
$hasOutbox = is_file('outbox-worker.php');
$waiting = [];

$transaction = function (Closure $work) use ($connection, $send, &$waiting): void {
    $before = $waiting;
    try {
        $connection->transactional($work);
    } catch (Throwable $e) {
        $waiting = $before;

        throw $e;
    }

    if (!$connection->isTransactionActive()) {
        array_map($send, array_splice($waiting, 0));
    }
};
$order = function (string $name) use ($connection, $send, $hasOutbox, &$waiting): void {
    $connection->insert('orders', ['name' => $name]);
    $hasOutbox ? $send($name) : array_push($waiting, $name);
};

(new Orders($transaction, $order))->writeUntilStopped((int) $argv[2]);
