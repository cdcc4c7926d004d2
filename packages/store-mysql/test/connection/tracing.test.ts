import { exerciseTracing } from '@holdfast/store-tests/suites';
import mysql from 'mysql2';
import { databaseTests } from '../harness/test-database.js';

exerciseTracing(databaseTests(), Object.getPrototypeOf(mysql.Connection.prototype));
