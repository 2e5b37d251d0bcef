<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Step;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Laravel\Pogod;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Tests\Support\Databases;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Server;
use Pogod\Tests\Support\PlainPhp;

/** This package with the programs of the previous release. RELEASED_PACKAGES names its checkout. */
#[Group(Workers::ANY)]
final class PreviousReleaseTest extends TestCase
{
    private string $programs;

    protected function setUp(): void
    {
        $release = getenv('RELEASED_PACKAGES') ?: $this->markTestSkipped('make test-packages-across runs this.');
        $this->programs = escapeshellarg("$release/bin");
    }

    public function testItsNodeRefusesEachKindOfPushWithBothVersions(): void
    {
        $this->serveReleased();
        $parent = new Journey(static fn (Journey $job) => $job->step('push', static function (): void {
            dispatch(new Step('in a step'));
        }));
        $payload = (fn (): string => $this->createPayload($parent, 'steps'))->call(Queue::connection());
        Workers::client()->push('steps', $payload);

        $pushes = [
            'alone' => fn () => Queue::push(new Step('a')),
            'in a bulk' => fn () => Queue::bulk([new Step('a'), new Step('b')]),
            'in a block' => fn () => Pogod::together(fn () => Queue::push(new Step('a'))),
            'in a step' => fn () => Queue::pop('steps')->fire(),
            'in an outbox' => function (): void {
                Databases::migrate('sqlite');
                config([OutboxSettings::SETTING => 'sqlite']);
                DB::connection('sqlite')->transaction(fn () => Queue::push(new Step('a')));
            },
        ];
        foreach ($pushes as $kind => $push) {
            $this->assertStringContainsString(
                'the node runs pogod 0.7 or earlier, but the package pogod/pogod needs 0.8 or later',
                $this->thrownBy($push)->getMessage(),
                $kind,
            );
        }
        $this->assertSame(0, Queue::size());

        $said = $this->thrownBy(fn () => cache()->store('pogod')->many(['key']))->getMessage();
        $this->assertMatchesRegularExpression('/needs pogod 0.8 or later for this|the node is older/', $said);
    }

    public function testItsNodeRefusesANameAndAReplacingPush(): void
    {
        $this->serveReleased();
        $client = Workers::client();
        $client->push('running', 'a');
        $client->push('paused', 'a');
        $client->pause('paused');

        $calls = [
            fn () => Queue::connection()->pause('running', 'Wild'),
            fn () => Queue::connection()->pauseFor(60, 'running', 'Wild'),
            fn () => Queue::connection()->resume('paused', 'Wild'),
            fn () => $client->push('running', 'b', ['unique_key' => 'k', 'on_duplicate' => 'replace']),
        ];
        foreach ($calls as $call) {
            $said = $this->thrownBy($call)->getMessage();
            $this->assertMatchesRegularExpression('/node runs pogod 0.7 or earlier|the node is older/', $said);
        }

        $isPaused = fn (string $queue): bool => json_decode($client->status($queue))->queues[0]->paused;
        $this->assertSame([false, true, 1], [$isPaused('running'), $isPaused('paused'), Queue::size('running')]);
    }

    #[Group(Workers::ON_NODE)]
    public function testItsExtensionRefusesOnlyAName(): void
    {
        $this->serve(workers: 0);
        $this->project->write('pause.php', <<<'PHP'
            <?php
            require 'vendor/autoload.php';
            $client = new Pogod\Client();
            foreach ([fn () => $client->pause('default', 0, 'A'), fn () => $client->resume('default', 'A')] as $f) {
                try {
                    $f();
                } catch (RuntimeException $e) {
                    echo $e->getMessage();
                }
            }
            echo $client->status('default'), $client->pause('default'), $client->resume('default');
            PHP);

        $said = $this->server->run(PlainPhp::command() . " -d extension=$this->programs/pogo.so pause.php");

        $this->assertSame(2, substr_count($said, 'needs that of 0.8 for the argument $name'));
        $this->assertStringMatchesFormat('%s"paused":false%s{"ok":true%s{"ok":true%s', $said);
    }

    #[Group(Workers::ON_NODE)]
    public function testItsExtensionPushesToThisNode(): void
    {
        $this->serve(workers: 0);

        // Without the extension, that URL would be used, also in PHP that a node runs.
        $php = PlainPhp::command() . " -d extension=$this->programs/pogo.so";
        $this->server->run("POGO_NODE=any POGOD_URL=nowhere $php artisan shop:push");

        $this->assertSame(1, Queue::size());
    }

    #[Group(Workers::ON_NODE)]
    public function testItsExtensionReleasesWithoutAReason(): void
    {
        $this->serve(workers: 0);
        Queue::push(new Step('job', 'throw', tries: 2));

        $php = PlainPhp::command() . " -d extension=$this->programs/pogo.so";
        $this->server->run("$php artisan queue:work --once");

        $attempt = $this->jobs('ready')[0]['history'][0];
        $this->assertSame(['released', ''], [$attempt['outcome'], $attempt['reason']]);
    }

    private function serveReleased(): void
    {
        $this->project = Project::withPackage();
        $this->project->write('.env', "QUEUE_CONNECTION=pogod\n");
        $this->project->write('pogod.toml', "[web]\nenabled = false\n[queue]\nauto_create = true\n");
        $this->server = new Server($this->project);
        Workers::addToken($this->project);
        Workers::setUrl($this->project, Workers::urlOf($this->server));

        $this->server->start("$this->programs/pogod serve")->connect();
        $this->project->boot();
    }
}
