<?php

declare(strict_types=1);

namespace Pogod\Tests;

use PHPUnit\Framework\TestCase;
use Pogod\Tests\Support\ThreeReleases;

final class PlainDeploymentTest extends TestCase
{
    public function testDelayedJobsOutliveTheirReleases(): void
    {
        $site = new Directory();
        $site->run('pogod init');
        $site->replace('queue-worker.php', 'pogo_queue_ack(', 'file_put_contents("ran", __DIR__ . "\n", FILE_APPEND); '
            . 'pogo_queue_ack(');
        $site->write('push.php', '<?php
            spl_autoload_register(fn ($class) => require "' . dirname(__DIR__) . '/src/"
                . strtr(substr($class, strlen("Pogod\\\\")), "\\\\", "/") . ".php");
            exit(json_decode((new Pogod\Client())->push("default", "later", ["delay" => 3600]))->ok ? 0 : 1);');

        $releases = new ThreeReleases($site, []);

        $this->assertSame(['3', '3'], array_map(basename(...), $releases->run('push.php', 'ran')));
        $this->assertTrue($releases->has('.pogod/state.db'));
    }
}
