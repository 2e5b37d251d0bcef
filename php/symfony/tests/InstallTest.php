<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\Server;

/** The ways in which an application comes to the bundle. */
final class InstallTest extends TestCase
{
    #[TestWith(['artifact'])]
    #[TestWith(['path'])]
    public function testInitAndItsSteps(string $source): void
    {
        $this->create();
        $root = escapeshellarg(dirname(__DIR__, 3));
        $this->project->run("cp -r $root/php/symfony/tests/app/. . && rm pogod.toml");
        $this->project->replace('config/packages/messenger.yaml', 'pogod://default', '%env(MESSENGER_TRANSPORT_DSN)%');

        $this->assertMatchesRegularExpression(
            '~composer require pogod/pogod.*PogodSymfonyBundle.*MESSENGER_TRANSPORT_DSN=pogod://default\n~s',
            $this->server->run('pogod init'),
        );
        $this->project->run($source === 'path'
            ? "composer config repositories.pogod path $root/php"
            : "$root/scripts/composer-archives.sh 1.2.0 packs && composer config repositories.pogod artifact packs");
        $this->project->run('composer require pogod/pogod:@dev && echo MESSENGER_TRANSPORT_DSN=pogod://default >>.env');
        $this->assertStringContainsString("Next:\n  pogod serve", $this->server->run('pogod init'));

        $this->server->start()->connect();
        $this->pushAsPogo('default');
        $this->awaitJobs(1, 'completed');

        $this->pushAsPogo('failed');
        $failed = $this->server->run('pogod queue show failed --json');
        $this->assertMatchesRegularExpression('/"pending": ?1,.*"oldest_pending_at": ?null/s', $failed);
        $this->console('messenger:consume failed --limit=1');
        $this->awaitJobs(1, 'completed', 'failed');
    }

    public function testFromDoctrinesTransport(): void
    {
        $project = $this->project = Project::installed('outbox');
        $project->run('rm -r pogod.toml config/packages/pogod.yaml var/cache');
        $project->run('sed -i "/^pogod:/,/^$/d" config/packages/outbox.yaml');
        $project->replace('config/packages/messenger.yaml', 'pogod://default', '%env(MESSENGER_TRANSPORT_DSN)%');
        $project->replace('composer.json', '"provide": {', '"provide": {"doctrine/doctrine-bundle": "*", ');
        $project->write('.env.local', "MESSENGER_TRANSPORT_DSN=doctrine://default?auto_setup=0\n");
        $this->server = new Server($project);

        $this->assertStringContainsString('create  outbox-worker.php', $this->server->run('pogod init'));
        $project->write('.env.local', "MESSENGER_TRANSPORT_DSN=pogod://default\n");
        $project->replace('pogod.toml', 'memory_limit', "processes = 1\nmemory_limit");
        $this->server->start()->connect();

        $project->evaluate(<<<'PHP'
            $db = $container->get('shop')->db;
            $db->beginTransaction();
            $bus->dispatch(new App\Task('undone'));
            $db->rollBack();
            $db->transactional(fn () => $bus->dispatch(new App\Task('large', data: str_repeat('x', 2 << 20))));
            PHP);

        $this->assertSame(['done large'], $project->await('it is handled', fn () => $project->ledger('done')));
    }

    public function testWithoutMessenger(): void
    {
        $this->create();
        $this->project->replace('composer.json', 'symfony/messenger', 'symfony/console');
        $this->assertStringContainsString('composer require symfony/messenger', $this->server->run('pogod init'));

        $this->server->start()->connect();
        $this->assertStringContainsString('Welcome to', $this->server->run("curl -s {$this->server->host}:8080"));
        pogo_queue_push('default', '{}');
        $this->awaitJobs(1, 'completed');
    }

    private function create(): void
    {
        $this->project = new Project();
        $this->project->run('composer create-project symfony/skeleton shop');
        $this->project->dir .= '/shop';
        $this->server = new Server($this->project);
    }

    /** Pogo's transport pushes the serializer's body, and nothing else. */
    private function pushAsPogo(string $queue): void
    {
        pogo_queue_push($queue, $this->project->evaluate(<<<'PHP'
            $envelope = new \Symfony\Component\Messenger\Envelope(new \App\Task('left'));
            $serializer = new \Symfony\Component\Messenger\Transport\Serialization\PhpSerializer();

            return $serializer->encode($envelope)['body'];
            PHP));
    }
}
