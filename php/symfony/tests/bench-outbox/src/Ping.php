<?php

declare(strict_types=1);

namespace App;

use Symfony\Component\Messenger\Attribute\AsMessageHandler;

/** A message whose handler tells the benchmark when it began. */
#[AsMessageHandler]
final class Ping
{
    public function __construct(public string $text = '')
    {
    }

    public function __invoke(Ping $message): void
    {
        $began = hrtime(true);
        fwrite(stream_socket_client('udg://' . __DIR__ . '/../var/ping.sock'), (string) $began);
    }
}
