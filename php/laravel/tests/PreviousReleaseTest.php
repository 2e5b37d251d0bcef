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
