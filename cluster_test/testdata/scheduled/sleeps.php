<?php
// Fails when it is not alone, and should be.
$lock = fopen(getenv('LOCKS') . '/' . $_SERVER['POGO_SCHEDULE'], 'c');
if (!flock($lock, LOCK_EX | LOCK_NB) && $_SERVER['POGO_SCHEDULE'] !== 'allow') {
    exit(1);
}
sleep(600);
