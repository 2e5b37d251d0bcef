<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\TestCase;
use Pogod\Client;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Children\Table;
use Pogod\Tests\Directory;
use Pogod\Tests\Server;

#[Group(Workers::ANY)]
final class PlainChildrenTableTest extends TestCase
{
    private const WORKER = <<<'PHP'
        require __DIR__ . '/Family.php';

        $child = fn (string $name, string $queue, ?int $expires): Pogod\Child
            => new Pogod\Child($queue, $name, $expires ? ['expires' => $expires] : []);

        Pogod\Worker::run(function (Pogod\Job $job) use ($child): void {
            $job->result(Pogod\Tests\Children\Family::handle($job->payload, $job->steps(), $child));
        });
        PHP;

    private const CONFIG = <<<'TOML'
        [queue]
        auto_create = true
        max_attempts = 2
        backoff = ["0s"]

        [[worker]]
        script = "worker.php"
        queues = ["default"]
        processes = %d
        TOML;

    public function testTable(): void
    {
        $project = new Directory();
        $table = new Table($project, fn (string $name): string => (new Client())->push('default', $name));
        $project->write('worker.php', "<?php require '" . __DIR__ . "/../../src/autoload.php';\n" . self::WORKER);
        $project->write('pogod.toml', sprintf(self::CONFIG, Workers::areRemote() ? 0 : 2));

        $server = (new Server($project))->start()->connect();
        if (Workers::areRemote()) {
            $project->start(Workers::php() . ' worker.php');
        }

        $table->judge($server);
    }
}
