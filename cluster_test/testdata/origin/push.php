<?php

declare(strict_types=1);

/** Pushes to the queue "pushed" in each way that this PHP has. */
function pushAll(string $payload): void
{
    require_once getenv('E2E_PACKAGE') . '/Client.php';
    array_map(static fn (string $file) => require_once $file, glob(getenv('E2E_PACKAGE') . '/Http/*.php'));

    $client = new Pogod\Client();
    $client->push('pushed', $payload, ['name' => 'one']);
    $client->pushMany('pushed', [$payload, $payload], ['name' => 'second', 'each' => [['name' => 'first'], []]]);
    extension_loaded('pogo') ? pogo_queue_push('pushed', $payload) : $client->push('pushed', $payload);
}
