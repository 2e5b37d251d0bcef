<?php

namespace App;

use Symfony\Component\Cache\Adapter\ArrayAdapter;
use Symfony\Component\Lock\LockFactory;
use Symfony\Component\Lock\Store\FlockStore;
use Symfony\Component\Scheduler\Attribute\AsSchedule;
use Symfony\Component\Scheduler\RecurringMessage;
use Symfony\Component\Scheduler\Schedule;
use Symfony\Component\Scheduler\ScheduleProviderInterface;
use Symfony\Component\Scheduler\Trigger\CallbackMessageProvider;

/** A task for each second, with a cache that nobody shares. The file var/hang makes the next one hang. */
#[AsSchedule('ticks')]
final class Ticks implements ScheduleProviderInterface
{
    public function getSchedule(): Schedule
    {
        $tick = function ($context) {
            $hangs = is_file('var/hang') && unlink('var/hang');
            $hangs && Ledger::note('hangs on ' . getenv('POGOD_SOCKET'));

            return [new Task($context->triggeredAt->format('U'), [$hangs ? 'hang' : 'ok'])];
        };

        return (new Schedule())
            ->add(RecurringMessage::every(1, new CallbackMessageProvider($tick, 'tick')))
            ->lock((new LockFactory(new FlockStore('var')))->createLock('ticks'))
            ->stateful(new ArrayAdapter());
    }
}
