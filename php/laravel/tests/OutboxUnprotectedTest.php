<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Step;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\DB;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Tests\Support\Cluster;
use Pogod\Laravel\Tests\Support\Databases;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Server;

/** Without outbox_strict, a dispatch that comes just after its transaction is neither lost nor doubled. */
final class OutboxUnprotectedTest extends TestCase
{
    #[TestWith([1])]
    #[TestWith([3])]
    public function testItOutlastsAnOutageAndFollowsARollback(int $size): void
    {
        $this->project = Project::installed()->onlyForJobs();
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 0');
        $this->project->write('.env', $this->project->read('.env') . "\n" . OutboxSettings::VARIABLE . "=sqlite\n");
        $this->project->boot();
        Databases::migrate('sqlite');
        $nodes = $size === 1 ? [(new Server($this->project))->start()] : Cluster::start($this->project);
        end($nodes)->connect();
        $dispatch = static function (string $when): void {
            DB::transaction(static fn () => dispatch(new Step("$when returned")));
            DB::transaction(static fn () => DB::afterCommit(static fn () => dispatch(new Step("$when callback"))));
            DB::beginTransaction();
            DB::afterCommit(static fn () => dispatch(new Step("$when undone")));
            DB::rollBack();
        };

        $dispatch('up');
        $killed = array_slice($nodes, 0, 2);
        array_map(static fn (Server $node) => $node->kill(), $killed);
        $dispatch('down');
        $this->assertSame(2, DB::table('pogod_outbox')->count());

        array_map(static fn (Server $node) => $node->startWithoutWaiting(), $killed);
        $this->project->await('the rows are pushed', static function (): bool {
            rescue(static fn () => Artisan::call('pogod:outbox --sweep'), report: false);

            return DB::table('pogod_outbox')->count() === 0;
        });

        $nameOf = static fn (array $job): string => unserialize(json_decode($job['payload'])->data->command)->name;
        $this->assertEqualsCanonicalizing(
            ['up returned', 'up callback', 'down returned', 'down callback'],
            array_map($nameOf, $this->jobs('ready')),
        );
    }
}
